<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="es" sourcelanguage="en">
<context>
    <name>ActionButton</name>
    <message>
        <source>%1 (%2)</source>
        <extracomment>Tooltip of a button: its function and its keyboard shortcut.</extracomment>
        <translation>%1 (%2)</translation>
    </message>
</context>
<context>
    <name>ErrorText</name>
    <message>
        <source>The text is empty. Start with { and }.</source>
        <translation>Todavía no hay nada. Empiece con { y }.</translation>
    </message>
    <message>
        <source>Expected a value: a string in &quot;quotes&quot;, a number, true, false, null, { } or [ ].</source>
        <translation>Se esperaba un valor: una cadena entre &quot;comillas&quot;, un número, true, false, null, { } o [ ].</translation>
    </message>
    <message>
        <source>Expected a key in &quot;quotes&quot;.</source>
        <extracomment>The name of a member of a JSON object.</extracomment>
        <translation>Se esperaba una clave entre &quot;comillas&quot;.</translation>
    </message>
    <message>
        <source>Expected a colon between the key and its value.</source>
        <translation>Se esperaban dos puntos entre la clave y su valor.</translation>
    </message>
    <message>
        <source>A comma or a closing bracket is missing before this.</source>
        <translation>Antes de esto falta una coma o un corchete de cierre.</translation>
    </message>
    <message>
        <source>Remove this comma: nothing follows before the closing bracket.</source>
        <translation>Quite esta coma: no sigue nada antes del corchete de cierre.</translation>
    </message>
    <message>
        <source>This bracket does not match the last opening bracket.</source>
        <translation>Este corchete no corresponde al último que se abrió.</translation>
    </message>
    <message>
        <source>This bracket is never closed.</source>
        <translation>Este corchete no se cierra nunca.</translation>
    </message>
    <message>
        <source>This string has no closing quote.</source>
        <translation>A esta cadena le faltan las comillas de cierre.</translation>
    </message>
    <message>
        <source>Write this character as an escape sequence, such as \t for a tab.</source>
        <translation>Escriba este carácter como secuencia de escape, por ejemplo \t para un tabulador.</translation>
    </message>
    <message>
        <source>After a backslash, JSON allows only &quot; \ / b f n r t and u with four hexadecimal digits. Write a backslash itself as \\.</source>
        <translation>Tras una barra invertida, JSON solo admite &quot; \ / b f n r t y u con cuatro dígitos hexadecimales. Escriba \\ para la propia barra invertida.</translation>
    </message>
    <message>
        <source>This is not a valid JSON number. If it is a string, put it in &quot;quotes&quot;.</source>
        <translation>No es un número JSON válido. Póngalo entre &quot;comillas&quot; si es una cadena.</translation>
    </message>
    <message>
        <source>Only the words true, false and null are valid without quotes. Put any other text in &quot;quotes&quot;.</source>
        <translation>Sin comillas solo son válidas las palabras true, false y null. Ponga cualquier otro texto entre &quot;comillas&quot;.</translation>
    </message>
    <message>
        <source>Unexpected text after the end of the JSON value.</source>
        <translation>Aquí no puede seguir nada: el JSON ha terminado antes.</translation>
    </message>
    <message>
        <source>Expected an object in braces: { }.</source>
        <translation>Se esperaba un objeto entre llaves: { }.</translation>
    </message>
    <message>
        <source>This is nested too deeply.</source>
        <translation>Está anidado a demasiada profundidad.</translation>
    </message>
    <message>
        <source>This number has too many digits to be stored exactly. Put it in &quot;quotes&quot;.</source>
        <translation>Este número tiene demasiadas cifras para guardarse con exactitud. Póngalo entre &quot;comillas&quot;.</translation>
    </message>
    <message>
        <source>This key is used twice here. Choose another one.</source>
        <translation>Esta clave aparece aquí dos veces. Elija otra.</translation>
    </message>
    <message>
        <source>This duration must be longer than 0 seconds, and at most 10 years.</source>
        <translation>Esta duración debe ser mayor que 0 segundos y de 10 años como máximo.</translation>
    </message>
    <message>
        <source>Expected a URL such as https://10.0.0.7:4322/nesoi, without spaces or “#”.</source>
        <translation>Se esperaba una URL, por ejemplo https://10.0.0.7:4322/nesoi, sin espacios ni «#».</translation>
    </message>
    <message>
        <source>A secret has 16 to 256 characters. The secret of another web-hook cannot be copied.</source>
        <translation>Un secreto tiene de 16 a 256 caracteres. El secreto de otro web-hook no se puede copiar.</translation>
    </message>
    <message>
        <source>A rule needs the path of an application or a service, such as /app/shop, a whole collection such as /srv, or a prefix such as /app/shop*.</source>
        <translation>Una regla necesita la ruta de una aplicación o un servicio, como /app/shop, una colección entera, como /srv, o un prefijo, como /app/shop*.</translation>
    </message>
    <message>
        <source>The field “config” is missing. It must hold the configuration.</source>
        <extracomment>Do not translate the word in quotes.</extracomment>
        <translation>Falta el campo «config», que debe contener la configuración.</translation>
    </message>
    <message>
        <source>Add the field “%1”.</source>
        <translation>Añada el campo «%1».</translation>
    </message>
    <message>
        <source>This must be the name of the resource. To change it, use More → Rename.</source>
        <translation>Debe ser el nombre del recurso. Para cambiarlo, use Más → Renombrar.</translation>
    </message>
    <message>
        <source>Endpoints must map names to strings, such as {&quot;http&quot;: &quot;http://10.0.0.7/&quot;}.</source>
        <translation>Los puntos de acceso deben asociar nombres a cadenas, por ejemplo {&quot;http&quot;: &quot;http://10.0.0.7/&quot;}.</translation>
    </message>
    <message>
        <source>Expected true or false.</source>
        <translation>Aquí solo va true o false.</translation>
    </message>
    <message>
        <source>Expected a timestamp in UTC, such as &quot;2027-01-31 12:00:00&quot;.</source>
        <translation>Se esperaba una marca de tiempo en UTC, por ejemplo &quot;2027-01-31 12:00:00&quot;.</translation>
    </message>
    <message>
        <source>“config” must match the values in the application&apos;s file. Edit the file on the “Configuration” tab.</source>
        <extracomment>Do not translate &quot;config&quot;.</extracomment>
        <translation>«config» debe tener los valores del archivo de la aplicación. Edite el archivo en la pestaña «Configuración».</translation>
    </message>
    <message>
        <source>The patches in “for” need a format with keys. Remove them, or choose another format.</source>
        <extracomment>Do not translate &quot;for&quot;.</extracomment>
        <translation>Los parches de «for» necesitan un formato con claves. Quítelos o elija otro formato.</translation>
    </message>
    <message>
        <source>The file contains a character that its encoding, Latin-1, cannot represent. Remove it, or set “encoding” to utf-8 on the “Document” tab.</source>
        <extracomment>Do not translate &quot;encoding&quot;.</extracomment>
        <translation>El archivo tiene un carácter que no existe en su codificación, Latin-1. Quítelo o ponga «encoding» en utf-8 en la pestaña «Documento».</translation>
    </message>
    <message>
        <source>%1 To keep the text as it is, choose the format “%2”.</source>
        <extracomment>%1: a sentence that says what is wrong. %2: such as &quot;YAML&quot;.</extracomment>
        <translation>%1 Para conservar el texto tal cual, elija el formato «%2».</translation>
    </message>
    <message>
        <source>This is %1, not JSON.</source>
        <translation>Esto es %1, no JSON.</translation>
    </message>
    <message>
        <source>JSON has no comments.</source>
        <translation>JSON no admite comentarios.</translation>
    </message>
    <message>
        <source>Not valid as %1: %2.</source>
        <extracomment>%1: such as &quot;YAML&quot;. %2: the cause, in English.</extracomment>
        <translation>No es válido como %1: %2.</translation>
    </message>
    <message>
        <source>Schema, with the patch “%1” in “for”: %2.</source>
        <extracomment>%1: name of a patch. %2: in English, such as &quot;pool.max must be at most 100&quot;. Do not translate &quot;for&quot;.</extracomment>
        <translation>Esquema, con el parche «%1» de «for»: %2.</translation>
    </message>
    <message>
        <source>Schema: %1.</source>
        <extracomment>%1: in English, such as &quot;pool.max must be at most 100&quot;.</extracomment>
        <translation>Esquema: %1.</translation>
    </message>
    <message>
        <source>JSON file</source>
        <extracomment>A format. It keeps comments and white space, unlike the format &quot;JSON&quot;.</extracomment>
        <translation>Archivo JSON</translation>
    </message>
    <message>
        <source>Plain text</source>
        <extracomment>A format: any text.</extracomment>
        <translation>Texto plano</translation>
    </message>
    <message>
        <source>Nesoi reads YAML 1.2. Programs that read YAML 1.1, such as Spring and PyYAML, get another value. Write strings in quotes, and numbers as plain decimals.</source>
        <translation>Nesoi lee YAML 1.2. Los programas que leen YAML 1.1, como Spring y PyYAML, obtienen otro valor. Escriba las cadenas entre comillas y los números como decimales simples.</translation>
    </message>
    <message>
        <source>Nesoi and YAML 1.2 read %1, but programs that read YAML 1.1, such as Spring and PyYAML, get %2. Write strings in quotes, and numbers as plain decimals.</source>
        <extracomment>%1, %2: two values, such as 10 and 8.</extracomment>
        <translation>Nesoi y YAML 1.2 leen %1, pero los programas que leen YAML 1.1, como Spring y PyYAML, obtienen %2. Escriba las cadenas entre comillas y los números como decimales simples.</translation>
    </message>
    <message>
        <source>A word that begins with “!” is a tag, so Nesoi reads null, and PyYAML refuses the file. Put the value in quotes.</source>
        <translation>Una palabra que empieza por «!» es una etiqueta, así que Nesoi lee null y PyYAML rechaza el archivo. Ponga el valor entre comillas.</translation>
    </message>
    <message>
        <source>This “---” adds an empty document. Nesoi reads a list of documents, but Spring ignores the empty one. Remove the line.</source>
        <translation>Este «---» añade un documento vacío. Nesoi lee una lista de documentos, pero Spring ignora el vacío. Quite la línea.</translation>
    </message>
    <message>
        <source>Spring can limit the document that begins here to a profile, but Nesoi always reads it. Use a separate application for each profile.</source>
        <translation>Spring puede limitar a un perfil el documento que empieza aquí, pero Nesoi siempre lo lee. Use una aplicación distinta para cada perfil.</translation>
    </message>
    <message>
        <source>Nesoi reads one key with dots, so the schema&apos;s rules for that path do not apply. Spring reads nested keys. Write them nested.</source>
        <translation>Nesoi lee una sola clave con puntos, así que no se aplican las reglas del esquema para esa ruta. Spring lee claves anidadas. Escríbalas anidadas.</translation>
    </message>
    <message>
        <source>Nesoi cuts the comment from this value, but systemd and Python&apos;s configparser keep it. Move the comment to a line of its own.</source>
        <translation>Nesoi quita el comentario de este valor, pero systemd y el configparser de Python lo conservan. Ponga el comentario en una línea aparte.</translation>
    </message>
    <message>
        <source>Nesoi keeps the “#” in this value, but the dotenv of Node.js ends the value there. Put the value in quotes.</source>
        <translation>Nesoi conserva el «#» en este valor, pero el dotenv de Node.js termina el valor ahí. Ponga el valor entre comillas.</translation>
    </message>
    <message>
        <source>Nesoi keeps the backticks around this value, but the dotenv of Node.js removes them. Use quotes instead.</source>
        <translation>Nesoi conserva los acentos graves que rodean este valor, pero el dotenv de Node.js los quita. Use comillas en su lugar.</translation>
    </message>
    <message>
        <source>Nesoi reads only this value of the key. Other programs also read the one in line %L1, or refuse the file.</source>
        <translation>Nesoi solo lee este valor de la clave. Otros programas leen también el de la línea %L1 o rechazan el archivo.</translation>
    </message>
    <message>
        <source>Nesoi merges this section with the one in line %L1. Other programs keep them apart, or refuse the file.</source>
        <translation>Nesoi combina esta sección con la de la línea %L1. Otros programas las mantienen separadas o rechazan el archivo.</translation>
    </message>
    <message>
        <source>Nesoi keeps the backslash at the end of this line, but systemd continues the value in the next line. Write the value in one line.</source>
        <translation>Nesoi conserva la barra invertida al final de esta línea, pero systemd continúa el valor en la línea siguiente. Escriba el valor en una sola línea.</translation>
    </message>
    <message>
        <source>This line has a no-break space (U+00A0). It looks like a space, but Nesoi reads it as a part of the key or the value. Replace it with a space.</source>
        <translation>Esta línea tiene un espacio de no separación (U+00A0). Parece un espacio, pero Nesoi lo lee como parte de la clave o del valor. Sustitúyalo por un espacio.</translation>
    </message>
    <message>
        <source>Nesoi reads this file as Unicode, but Java programs may read it as Latin-1. Write the characters outside of ASCII as \uXXXX.</source>
        <translation>Nesoi lee este archivo como Unicode, pero los programas Java pueden leerlo como Latin-1. Escriba los caracteres que no son ASCII como \uXXXX.</translation>
    </message>
    <message>
        <source>Nesoi skips the byte order mark of this file, but Java, Python&apos;s configparser and shells read it as text. Store the file without it.</source>
        <translation>Nesoi omite la marca de orden de bytes de este archivo, pero Java, el configparser de Python y los shells la leen como texto. Guarde el archivo sin ella.</translation>
    </message>
    <message>
        <source>Further places of this kind: %L1.</source>
        <translation>Otros lugares de este tipo: %L1.</translation>
    </message>
    <message>
        <source>This change removes all keys of the configuration.</source>
        <translation>Este cambio elimina todas las claves de la configuración.</translation>
    </message>
</context>
<context>
    <name>HookTexts</name>
    <message>
        <source>The last attempt timed out.</source>
        <translation>La última vez no llegó respuesta a tiempo.</translation>
    </message>
    <message>
        <source>The last attempt could not reach the receiver.</source>
        <translation>La última vez no se alcanzó al receptor.</translation>
    </message>
    <message>
        <source>In the last attempt, the TLS connection failed or was not trusted.</source>
        <translation>La última vez, la conexión TLS falló o no era de confianza.</translation>
    </message>
    <message>
        <source>In the last attempt, the node was not allowed to send to this address.</source>
        <extracomment>The operators of a node decide where it may send notifications.</extracomment>
        <translation>La última vez no se permitió al nodo enviar a esa dirección.</translation>
    </message>
    <message>
        <source>The last response had status %1.</source>
        <extracomment>%1: an HTTP status, such as 503.</extracomment>
        <translation>La última respuesta tuvo el código %1.</translation>
    </message>
    <message>
        <source>The next attempt is about to start.</source>
        <translation>Se reintentará enseguida.</translation>
    </message>
    <message>
        <source>Next attempt in %1.</source>
        <extracomment>When a notification is sent again. %1: a duration, such as &quot;8 s&quot;.</extracomment>
        <translation>Próximo intento dentro de %1.</translation>
    </message>
    <message>
        <source>Idle</source>
        <extracomment>State of a web-hook, as a title: nothing has been delivered to it yet.</extracomment>
        <translation>Inactivo</translation>
    </message>
    <message>
        <source>Healthy</source>
        <extracomment>State of a web-hook, as a title.</extracomment>
        <translation>Sano</translation>
    </message>
    <message>
        <source>Last Attempt Failed</source>
        <extracomment>State of a web-hook, as a title: a test was not received, and there is nothing else to send.</extracomment>
        <translation>Último intento fallido</translation>
    </message>
    <message>
        <source>Retrying</source>
        <extracomment>State of a web-hook, as a title: the last delivery failed and will be repeated.</extracomment>
        <translation>Reintentando</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>State of a web-hook, as a title: deliveries have failed, and nothing is sent until there is a new change.</extracomment>
        <translation>Falla</translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Title if the state of a web-hook is unknown.</extracomment>
        <translation>Entregas</translation>
    </message>
    <message numerus="yes">
        <source>%Ln attempt(s) in a row have failed.</source>
        <extracomment>How many deliveries to a web-hook have failed in a row.</extracomment>
        <translation>
            <numerusform>Ha fallado %Ln intento.</numerusform>
            <numerusform>Han fallado %Ln intentos seguidos.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing has been sent to this web-hook yet.</source>
        <translation>Aún no se le ha enviado nada.</translation>
    </message>
    <message>
        <source>The last notification was received %1.</source>
        <comment>%1 is how long ago</comment>
        <translation>La última notificación se recibió %1.</translation>
    </message>
    <message>
        <source>No notification is pending.</source>
        <translation>No hay nada pendiente de envío.</translation>
    </message>
    <message>
        <source>Deliveries have stopped until %1 changes or a test succeeds.</source>
        <extracomment>%1: the resource that a web-hook watches, such as &quot;/app/shop&quot;.</extracomment>
        <translation>Se dejó de intentar hasta que cambie %1 o se reciba una prueba.</translation>
    </message>
    <message>
        <source>The last attempt sent nothing, because the leader could not write to its disk.</source>
        <translation>La última vez no se envió nada, porque el nodo líder no pudo escribir en su disco.</translation>
    </message>
    <message>
        <source>Redirects are not followed. Enter the new address of the receiver.</source>
        <translation>No se siguen las redirecciones. Introduzca la nueva dirección del receptor.</translation>
    </message>
    <message>
        <source>The receiver requires a signature or a password. Compare the secret with the one that the receiver uses, or add a user and a password to the address.</source>
        <translation>El receptor exige una firma o una contraseña. Compare el secreto con el que usa el receptor, o añada un usuario y una contraseña a la dirección.</translation>
    </message>
    <message>
        <source>The receiver responds, but not at this address. Correct the path in the address.</source>
        <translation>El receptor responde, pero no en esta dirección. Corrija la ruta en la dirección.</translation>
    </message>
    <message>
        <source>The receiver was reached, but reported an error. Check its response below, and its log.</source>
        <translation>Se alcanzó al receptor, pero tuvo un problema. Consulte su respuesta abajo y su registro.</translation>
    </message>
    <message>
        <source>The receiver must respond first and do slow work afterwards. If it already does, a firewall may be dropping the requests.</source>
        <translation>El receptor debe responder primero y hacer después el trabajo lento. Si es rápido, quizá un cortafuegos descarte las peticiones.</translation>
    </message>
    <message>
        <source>Check that the receiver is running, that the host and port in its address are correct, and that no firewall blocks the nodes from reaching it.</source>
        <translation>Compruebe que el receptor esté en marcha, que el host y el puerto de su dirección sean correctos y que no haya un cortafuegos entre él y los nodos.</translation>
    </message>
    <message>
        <source>The receiver needs a certificate for its host name, issued by a CA that the nodes trust.</source>
        <translation>El receptor necesita un certificado para su nombre de host, emitido por una autoridad de certificación en la que confíen los nodos.</translation>
    </message>
    <message>
        <source>Choose another receiver, or allow this one with the --hook-allow option of the nodes.</source>
        <translation>Elija otro receptor, o permita este con la opción --hook-allow de los nodos.</translation>
    </message>
    <message>
        <source>Free up space on the leader&apos;s disk. See its log for details.</source>
        <translation>Libere espacio en el disco del nodo líder. Su registro da más detalles.</translation>
    </message>
</context>
<context>
    <name>SecretDialog</name>
    <message>
        <source>New Token</source>
        <translation>Nuevo token</translation>
    </message>
    <message>
        <source>Copy the token %1 now. It will not be shown again.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>Copie el token %1 ahora. No se volverá a mostrar.</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>&amp;Copiar y cerrar</translation>
    </message>
    <message>
        <source>The file was not saved: %1. Try again, or copy the token.</source>
        <extracomment>%1: the reason.</extracomment>
        <translation>El archivo no se guardó: %1. Inténtelo de nuevo o copie el token.</translation>
    </message>
    <message>
        <source>Only you can read the saved file. Use it with this command:</source>
        <translation>Solo usted puede leer el archivo guardado. Úselo con este comando:</translation>
    </message>
    <message>
        <source>The file has no CA, so clients must already trust the nodes.</source>
        <translation>El archivo no tiene CA, así que los clientes ya deben confiar en los nodos.</translation>
    </message>
    <message>
        <source>&amp;Save as Context File…</source>
        <translation>&amp;Guardar como archivo de contexto…</translation>
    </message>
</context>
<context>
    <name>main</name>
    <message>
        <source>Console of Nesoi, the configuration and service discovery server.</source>
        <translation>Consola de Nesoi, el servidor de configuración y descubrimiento de servicios.</translation>
    </message>
    <message>
        <source>Connects to the cluster that these nodes belong to; one is enough.</source>
        <extracomment>Help text of the option --connect.</extracomment>
        <translation>Se conecta al clúster al que pertenecen estos nodos; basta uno.</translation>
    </message>
    <message>
        <source>ADDRESS[,ADDRESS…]</source>
        <extracomment>Placeholder for the value of the option --connect.</extracomment>
        <translation>DIRECCIÓN[,DIRECCIÓN…]</translation>
    </message>
    <message>
        <source>Unexpected argument “%1”. See --help.</source>
        <extracomment>%1 is an unexpected argument on the command line.</extracomment>
        <translation>Argumento inesperado «%1». Consulte --help.</translation>
    </message>
</context>
<context>
    <name>nesoi::Age</name>
    <message>
        <source>just now</source>
        <translation>ahora mismo</translation>
    </message>
    <message numerus="yes">
        <source>%n s ago</source>
        <extracomment>How long ago something happened. Keep it short: it is shown in a table column.</extracomment>
        <translation>
            <numerusform>hace %n s</numerusform>
            <numerusform>hace %n s</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n min ago</source>
        <translation>
            <numerusform>hace %n min</numerusform>
            <numerusform>hace %n min</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n h ago</source>
        <translation>
            <numerusform>hace %n h</numerusform>
            <numerusform>hace %n h</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) ago</source>
        <translation>
            <numerusform>hace %n día</numerusform>
            <numerusform>hace %n días</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 s</source>
        <extracomment>A duration: %1 is a number.</extracomment>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 h</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 d</translation>
    </message>
</context>
<context>
    <name>nesoi::ApiResponse</name>
    <message>
        <source>The node responded with %1 (%2).</source>
        <extracomment>%1 is an HTTP status code, such as 503. %2 is its name in English, such as &quot;Service Unavailable&quot;.</extracomment>
        <translation>El nodo respondió %1 (%2).</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationList</name>
    <message>
        <source>Applications</source>
        <translation>Aplicaciones</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Filtrar por nombre</translation>
    </message>
    <message>
        <source>New Application…</source>
        <translation>Nueva aplicación…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>%Ln aplicación</numerusform>
            <numerusform>%Ln aplicaciones</numerusform>
        </translation>
    </message>
    <message>
        <source>No applications yet</source>
        <translation>Aún no hay aplicaciones</translation>
    </message>
    <message>
        <source>An application has a name, and a configuration that its programs read and watch.</source>
        <translation>Una aplicación tiene un nombre y una configuración que sus programas leen y observan.</translation>
    </message>
    <message>
        <source>The filter searches only names. A name must contain all the words.</source>
        <translation>Solo se busca en los nombres; cada uno debe contener todas las palabras.</translation>
    </message>
    <message>
        <source>Reading applications…</source>
        <translation>Leyendo aplicaciones…</translation>
    </message>
    <message>
        <source>Applications appear as soon as a node can be reached.</source>
        <translation>Las aplicaciones se muestran en cuanto responde un nodo.</translation>
    </message>
    <message>
        <source>Only Failing</source>
        <translation>Solo las que fallan</translation>
    </message>
    <message>
        <source>No application is known to be failing</source>
        <translation>No se conoce ninguna aplicación que falle</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationModel</name>
    <message>
        <source>Name</source>
        <extracomment>Title of a column: the name of an application.</extracomment>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when it was last changed.</extracomment>
        <translation>Actualización</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>Instancias</translation>
    </message>
    <message>
        <source>How many instances serve with the application.</source>
        <translation>Cuántas instancias están en servicio con la aplicación.</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>Formato</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationsPage</name>
    <message>
        <source>Applications</source>
        <translation>Aplicaciones</translation>
    </message>
    <message>
        <source>&amp;New Application…</source>
        <translation>&amp;Nueva aplicación…</translation>
    </message>
    <message>
        <source>Show Its &amp;Web-hooks</source>
        <translation>Mostrar sus &amp;web-hooks</translation>
    </message>
    <message>
        <source>No application selected</source>
        <translation>Ninguna aplicación seleccionada</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>Elija una en la lista para verla y editarla.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s) selected</source>
        <translation>
            <numerusform>%Ln aplicación seleccionada</numerusform>
            <numerusform>%Ln aplicaciones seleccionadas</numerusform>
        </translation>
    </message>
    <message>
        <source>New &amp;Token for This Application…</source>
        <translation>Nuevo &amp;token para esta aplicación…</translation>
    </message>
    <message>
        <source>Delete Schema…</source>
        <translation>Eliminar esquema…</translation>
    </message>
</context>
<context>
    <name>nesoi::BannerView</name>
    <message>
        <source>Note</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Nota</translation>
    </message>
    <message>
        <source>Done</source>
        <extracomment>Read out by screen readers before a message about a success.</extracomment>
        <translation>Hecho</translation>
    </message>
    <message>
        <source>Warning</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Advertencia</translation>
    </message>
    <message>
        <source>Error</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Error</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>Read out by screen readers. %1 is a word such as &quot;Error&quot;, %2 the message.</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Dismiss (Esc)</source>
        <extracomment>Tool tip of the button that closes a message.</extracomment>
        <translation>Ocultar (Esc)</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Ocultar</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more message(s)</source>
        <extracomment>Button in a message: shows the next of the hidden ones.</extracomment>
        <translation>
            <numerusform>%Ln mensaje más</numerusform>
            <numerusform>%Ln mensajes más</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSearchBar</name>
    <message>
        <source>Time range</source>
        <translation>Periodo</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>Cualquier fecha</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>Hoy</translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation>Ayer</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Últimos 7 días</translation>
    </message>
    <message>
        <source>Start of the time range</source>
        <translation>Inicio del periodo</translation>
    </message>
    <message>
        <source>End of the time range</source>
        <translation>Fin del periodo</translation>
    </message>
    <message>
        <source>Filter by any word, or like this: %1</source>
        <extracomment>%1: an example of a filter.</extracomment>
        <translation>Filtre por cualquier palabra o así: %1</translation>
    </message>
    <message>
        <source>Filter by path, author, key or reason</source>
        <translation>Filtrar por ruta, autor, clave o motivo</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSet</name>
    <message>
        <source>Order of the keys</source>
        <translation>Orden de las claves</translation>
    </message>
    <message>
        <source>Order in %1</source>
        <translation>Orden en %1</translation>
    </message>
    <message>
        <source>The whole resource</source>
        <translation>Todo el recurso</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Archivo</translation>
    </message>
    <message>
        <source>This choice makes line %L1 of the file invalid. Choose the changes around that line together.</source>
        <translation>Con esta selección, la línea %L1 del archivo no es válida. Elija juntos los cambios que la rodean.</translation>
    </message>
    <message>
        <source>This choice is not valid: %1</source>
        <translation>Esta selección no es válida: %1</translation>
    </message>
    <message>
        <source>Line %L1</source>
        <translation>Línea %L1</translation>
    </message>
    <message>
        <source>%1 (differs from the file)</source>
        <extracomment>%1: a key such as &quot;config.pool.max&quot;.</extracomment>
        <translation>%1 (difiere del archivo)</translation>
    </message>
    <message>
        <source>This choice makes the file invalid. Choose adjacent changes together.</source>
        <translation>Con esta selección, el archivo no es válido. Elija juntos los cambios contiguos.</translation>
    </message>
    <message>
        <source>The format of the file cannot hold the chosen value of “%1”. Leave out that change, or choose the change of the file, too.</source>
        <translation>El formato del archivo no admite el valor elegido de «%1». Omita ese cambio o elija también el cambio del archivo.</translation>
    </message>
    <message>
        <source>This choice has a character that the file&apos;s encoding, Latin-1, cannot represent. Leave out that change, or choose the change of the encoding, too.</source>
        <translation>Esta selección tiene un carácter que no existe en la codificación del archivo, Latin-1. Omita ese cambio o elija también el cambio de la codificación.</translation>
    </message>
    <message>
        <source>The file sets “%1” several times, so it is not clear which line to change. Leave out that change, and edit the file.</source>
        <translation>El archivo define «%1» varias veces, así que no está claro qué línea hay que cambiar. Omita ese cambio y edite el archivo.</translation>
    </message>
    <message>
        <source>A YAML anchor shares the value of “%1” with other keys. Choose their changes together.</source>
        <translation>Un ancla de YAML comparte el valor de «%1» con otras claves. Elija juntos sus cambios.</translation>
    </message>
    <message>
        <source>This choice adds or removes only a part of a document of the file. Choose the changes around its line “---” together.</source>
        <translation>Esta selección añade o quita solo una parte de un documento del archivo. Elija juntos los cambios que rodean su línea «---».</translation>
    </message>
    <message>
        <source>The layout of the file leaves no place for the chosen value of “%1”. Choose all changes of the file, or edit it.</source>
        <translation>La disposición del archivo no deja sitio para el valor elegido de «%1». Elija todos los cambios del archivo o edítelo.</translation>
    </message>
    <message>
        <source>Comments, order and layout</source>
        <extracomment>A change of a file that changes no value.</extracomment>
        <translation>Comentarios, orden y disposición</translation>
    </message>
    <message>
        <source>Create the resource</source>
        <translation>Crear el recurso</translation>
    </message>
    <message>
        <source>All patches</source>
        <translation>Todos los parches</translation>
    </message>
    <message>
        <source>Patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>Parche para %1</translation>
    </message>
    <message>
        <source>%1 (patch for %2)</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. %2: name of a host or a label.</extracomment>
        <translation>%1 (parche para %2)</translation>
    </message>
    <message>
        <source>Versions of secrets</source>
        <translation>Versiones de los secretos</translation>
    </message>
    <message>
        <source>%1 (not in the configuration)</source>
        <extracomment>A key that is in the document of an application, but not in its configuration.</extracomment>
        <translation>%1 (fuera de la configuración)</translation>
    </message>
    <message>
        <source>Spelling of the patches</source>
        <translation>Escritura de los parches</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeView</name>
    <message>
        <source>secret</source>
        <extracomment>A note on a change: it has a password or a key.</extracomment>
        <translation>secreto</translation>
    </message>
    <message>
        <source>for some hosts</source>
        <extracomment>A note on a change: it only applies to certain hosts.</extracomment>
        <translation>para algunos hosts</translation>
    </message>
    <message>
        <source>List of changes</source>
        <translation>Lista de cambios</translation>
    </message>
    <message>
        <source>Choose &amp;All Changes</source>
        <translation>Elegir &amp;todos los cambios</translation>
    </message>
    <message>
        <source>Choose &amp;No Change</source>
        <translation>No elegir &amp;ningún cambio</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes are chosen.</source>
        <translation>Cambios elegidos: %L1 de %L2.</translation>
    </message>
    <message>
        <source>left out before</source>
        <extracomment>A note on a change: the user has cleared its checkbox in an earlier review.</extracomment>
        <translation>omitido antes</translation>
    </message>
    <message>
        <source>Key</source>
        <extracomment>Title of a column with the keys of a configuration.</extracomment>
        <translation>Clave</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangesPage</name>
    <message>
        <source>Then</source>
        <translation>Entonces</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Ahora</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Cambios</translation>
    </message>
    <message>
        <source>&amp;Compare With Now…</source>
        <extracomment>Button: asks for an earlier point in time.</extracomment>
        <translation>&amp;Comparar con ahora…</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Diferencia</translation>
    </message>
    <message>
        <source>What this change did</source>
        <translation>Qué hizo este cambio</translation>
    </message>
    <message>
        <source>What is different now</source>
        <translation>Qué es distinto ahora</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges a change that was lost with the current version.</extracomment>
        <translation>&amp;Combinar…</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Brings an old version back.</extracomment>
        <translation>&amp;Restaurar…</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Exportar</translation>
    </message>
    <message>
        <source>JSON Lines (*.jsonl)</source>
        <extracomment>Kinds of files. &quot;JSON Lines&quot; is the name of a format.</extracomment>
        <translation>JSON Lines (*.jsonl)</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>Texto (*.txt)</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>No se pudo escribir %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) were exported</source>
        <translation>
            <numerusform>Se exportó %Ln cambio</numerusform>
            <numerusform>Se exportaron %Ln cambios</numerusform>
        </translation>
    </message>
    <message>
        <source>The list is paused and does not show new changes.</source>
        <translation>La lista está en pausa y no muestra los cambios nuevos.</translation>
    </message>
    <message>
        <source>Who changed what. Select two versions of a resource to compare them, or several changes to undo them.</source>
        <translation>Quién ha cambiado qué. Seleccione dos versiones de un recurso para compararlas, o varios cambios para deshacerlos.</translation>
    </message>
    <message>
        <source>Con&amp;tinue</source>
        <extracomment>Button: the list no longer follows changes.</extracomment>
        <translation>Con&amp;tinuar</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pausar</translation>
    </message>
    <message>
        <source>Restores this version. Shows the difference before anything is sent.</source>
        <translation>Recupera esta versión. Muestra la diferencia antes de enviar nada.</translation>
    </message>
    <message>
        <source>&amp;Undo…</source>
        <extracomment>Undoes the selected changes.</extracomment>
        <translation>&amp;Deshacer…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xportar…</translation>
    </message>
    <message>
        <source>Some selected changes will not be undone, because later changes to the same resource are not selected.</source>
        <translation>Algunos cambios seleccionados no se deshacen, porque no se han seleccionado otros posteriores del mismo recurso.</translation>
    </message>
    <message>
        <source>Writes the listed changes to a file, including older ones</source>
        <translation>Escribe los cambios de la lista en un archivo, también los más antiguos</translation>
    </message>
    <message>
        <source>&amp;Load All</source>
        <extracomment>Button: reads the whole history.</extracomment>
        <translation>Car&amp;gar todo</translation>
    </message>
    <message>
        <source>Show h&amp;osts</source>
        <translation>Mostrar &amp;hosts</translation>
    </message>
    <message>
        <source>Each instance updates its host record when it gets a new configuration</source>
        <translation>Cada instancia cambia su host cuando recibe una configuración nueva</translation>
    </message>
    <message>
        <source>State at</source>
        <extracomment>Label before a date and a time.</extracomment>
        <translation>Estado del</translation>
    </message>
    <message>
        <source>The history no longer has that change</source>
        <translation>Ese cambio ya no está en el historial</translation>
    </message>
    <message>
        <source>Compare an earlier state with now</source>
        <translation>Comparar un estado anterior con el actual</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Comparar</translation>
    </message>
    <message>
        <source>Lists what was different at an earlier time, and lets you restore it</source>
        <translation>Muestra qué era distinto en un momento anterior y permite restaurarlo</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) selected</source>
        <translation>
            <numerusform>%Ln cambio seleccionado</numerusform>
            <numerusform>%Ln cambios seleccionados</numerusform>
        </translation>
    </message>
    <message>
        <source>A change on another node has overwritten this one.</source>
        <translation>Un cambio en otro nodo ha sobrescrito este.</translation>
    </message>
    <message>
        <source>Apply &amp;Again…</source>
        <extracomment>Button: repeats a change that another one has overwritten.</extracomment>
        <translation>&amp;Aplicar de nuevo…</translation>
    </message>
    <message>
        <source>Undoes the selected changes, and keeps the later ones. Shows the differences before anything is sent.</source>
        <translation>Deshace los cambios seleccionados y conserva los posteriores. Muestra las diferencias antes de enviar nada.</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterClient</name>
    <message>
        <source>Cannot reach any node of the cluster.</source>
        <translation>No se alcanza ningún nodo del clúster.</translation>
    </message>
    <message>
        <source>%1 responds, but it is not a Nesoi node.</source>
        <translation>%1 responde, pero no es un nodo de Nesoi.</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster, “%2”.</source>
        <translation>%1 pertenece a otro clúster, «%2».</translation>
    </message>
    <message>
        <source>No address of a node is known.</source>
        <translation>No se conoce la dirección de ningún nodo.</translation>
    </message>
    <message>
        <source>The connection to the node was lost before it responded.</source>
        <translation>La conexión con el nodo se perdió antes de que respondiera.</translation>
    </message>
    <message>
        <source>Nothing was sent, because the connection is read-only.</source>
        <translation>No se envió nada, porque la conexión es de solo lectura.</translation>
    </message>
    <message>
        <source>%1 is cut off from the majority of its cluster.</source>
        <extracomment>%1 is the address of a node, which cannot reach more than half of the members.</extracomment>
        <translation>%1 está aislado de la mayoría de su clúster.</translation>
    </message>
    <message>
        <source>%1 may have outdated data.</source>
        <extracomment>%1 is the address of a node.</extracomment>
        <translation>%1 puede tener datos desactualizados.</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterMap</name>
    <message>
        <source>Map of the cluster</source>
        <translation>Mapa del clúster</translation>
    </message>
    <message>
        <source>Offline. This was the state %1 ago.</source>
        <extracomment>%1 is a duration, such as &quot;3 minutes&quot;</extracomment>
        <translation>Sin conexión. Así estaba hace %1.</translation>
    </message>
    <message>
        <source>The table below lists the same nodes.</source>
        <translation>La tabla de abajo muestra los mismos nodos.</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <extracomment>Button of a map</extracomment>
        <translation>Acercar</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <extracomment>Button of a map</extracomment>
        <translation>Alejar</translation>
    </message>
    <message>
        <source>Show all nodes</source>
        <extracomment>Button of a map</extracomment>
        <translation>Mostrar todos los nodos</translation>
    </message>
</context>
<context>
    <name>nesoi::CommandPalette</name>
    <message>
        <source>Command palette</source>
        <translation>Paleta de órdenes</translation>
    </message>
    <message>
        <source>Find an application, a service, a command…</source>
        <translation>Buscar una aplicación, un servicio, una orden…</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Buscar</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>Resultados</translation>
    </message>
    <message>
        <source>No matches. Try fewer letters.</source>
        <extracomment>Shown in the command palette if no command and no resource matches the text.</extracomment>
        <translation>Sin resultados. Pruebe con menos letras.</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareDialog</name>
    <message>
        <source>Differences: %1 of %2 are shown. Equal: %3.</source>
        <translation>Diferencias: se muestran %1 de %2. Iguales: %3.</translation>
    </message>
    <message>
        <source>Comparing…</source>
        <translation>Comparando…</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>Conectando con %1…</translation>
    </message>
    <message>
        <source>only in %1</source>
        <extracomment>A resource exists only there. %1: name of a cluster or a file, or a time.</extracomment>
        <translation>solo en %1</translation>
    </message>
    <message>
        <source>different</source>
        <extracomment>A resource exists in two clusters, but with different contents.</extracomment>
        <translation>diferente</translation>
    </message>
    <message>
        <source>All differences</source>
        <translation>Todas las diferencias</translation>
    </message>
    <message>
        <source>Copy to %1</source>
        <extracomment>Title of a dialog. %1: name of a cluster.</extracomment>
        <translation>Copiar a %1</translation>
    </message>
    <message>
        <source>Compare %1 With %2</source>
        <extracomment>Title of a dialog. Both are names of clusters or files, or times.</extracomment>
        <translation>Comparar %1 con %2</translation>
    </message>
    <message>
        <source>Which differences are shown</source>
        <translation>Qué diferencias se muestran</translation>
    </message>
    <message>
        <source>Filter by path</source>
        <translation>Filtrar por ruta</translation>
    </message>
    <message>
        <source>&amp;Hosts</source>
        <translation>&amp;Hosts</translation>
    </message>
    <message>
        <source>The hosts of two clusters always differ</source>
        <translation>Los hosts de dos clústeres siempre son distintos</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Recurso</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Diferencia</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Diferencias</translation>
    </message>
    <message>
        <source>Copy to %1…</source>
        <translation>Copiar a %1…</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>Esta conexión es de solo lectura</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent</source>
        <translation>Muestra la diferencia antes de enviar nada</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Cerrar</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>El archivo está incompleto: su campo «gaps» indica lo que falta.</translation>
    </message>
    <message>
        <source>%1 could not be read. %2</source>
        <extracomment>%1: name of a cluster or a file, or a time. %2: a sentence.</extracomment>
        <translation>No se pudo leer %1. %2</translation>
    </message>
    <message>
        <source>Restore %1 to Its State at %2</source>
        <extracomment>Title of a dialog. %1: name of a cluster. %2: a time.</extracomment>
        <translation>Restaurar en %1 el estado de %2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) restored in %1</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>%Ln recurso restaurado en %1</numerusform>
            <numerusform>%Ln recursos restaurados en %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) copied to %1</source>
        <translation>
            <numerusform>%Ln recurso copiado a %1</numerusform>
            <numerusform>%Ln recursos copiados a %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. The “Undo” button is in the main window.</source>
        <extracomment>%1: what was done.</extracomment>
        <translation>%1. El botón «Deshacer» está en la ventana principal.</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Button: brings back the earlier versions of the selected resources.</extracomment>
        <translation>&amp;Restaurar…</translation>
    </message>
    <message>
        <source>Not compared, because you may read them on only one side: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>Sin comparar, porque solo puede leerlos en un lado: %1</translation>
    </message>
    <message>
        <source>%1 does not exist.</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>%1 no existe.</translation>
    </message>
    <message>
        <source>Differences: %L1. Schemas and web-hooks are not compared.</source>
        <translation>Diferencias: %L1. No se comparan esquemas ni web-hooks.</translation>
    </message>
    <message>
        <source>The chosen keys were copied to %1</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>Las claves elegidas se copiaron a %1</translation>
    </message>
    <message>
        <source>&amp;Try Again</source>
        <translation>Rein&amp;tentar</translation>
    </message>
    <message>
        <source>Cannot reach %1</source>
        <extracomment>%1: name of a cluster, or address of a node.</extracomment>
        <translation>No se alcanza %1</translation>
    </message>
    <message>
        <source>Nothing was compared</source>
        <translation>No se comparó nada</translation>
    </message>
    <message>
        <source>Schemas and web-hooks are not compared.</source>
        <translation>No se comparan esquemas ni web-hooks.</translation>
    </message>
    <message>
        <source>Tokens, policies, secrets and rollouts are not compared.</source>
        <translation>No se comparan tokens, políticas, secretos ni despliegues.</translation>
    </message>
    <message>
        <source>The two applications are equal</source>
        <translation>Las dos aplicaciones son iguales</translation>
    </message>
    <message>
        <source>No difference matches the filters</source>
        <translation>Ninguna diferencia coincide con los filtros</translation>
    </message>
    <message>
        <source>No differences, but not everything could be compared</source>
        <translation>No hay diferencias, pero no se pudo comparar todo</translation>
    </message>
    <message>
        <source>Only the hosts differ</source>
        <translation>Solo difieren los hosts</translation>
    </message>
    <message>
        <source>No application matches %1 or %2</source>
        <extracomment>Both are patterns for names, such as staging-*.</extracomment>
        <translation>Ninguna aplicación coincide con %1 ni con %2</translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln pair(s) of applications</source>
        <translation>
            <numerusform>Igual: %Ln par de aplicaciones</numerusform>
            <numerusform>Iguales: %Ln pares de aplicaciones</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each node</source>
        <translation>
            <numerusform>Igual: %Ln recurso en cada nodo</numerusform>
            <numerusform>Iguales: %Ln recursos en cada nodo</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each side</source>
        <translation>
            <numerusform>Igual: %Ln recurso en cada lado</numerusform>
            <numerusform>Iguales: %Ln recursos en cada lado</numerusform>
        </translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Filtrar por nombre</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Aplicación</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareWithDialog</name>
    <message>
        <source>Compare With a File</source>
        <translation>Comparar con un archivo</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Todos los archivos (*)</translation>
    </message>
    <message>
        <source>Compare %1 With</source>
        <extracomment>Title of a dialog. %1: name of a cluster or an application. The user then chooses another one.</extracomment>
        <translation>Comparar %1 con</translation>
    </message>
    <message>
        <source>&amp;Saved connection, or address of a node</source>
        <translation>Conexión &amp;guardada o dirección de un nodo</translation>
    </message>
    <message>
        <source>&amp;File…</source>
        <extracomment>Button: compares the cluster with an exported file.</extracomment>
        <translation>&amp;Archivo…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>&amp;Compare</source>
        <translation>&amp;Comparar</translation>
    </message>
    <message>
        <source>&amp;Application</source>
        <translation>A&amp;plicación</translation>
    </message>
    <message>
        <source>Each pattern must be a valid name with exactly one *.</source>
        <translation>Cada patrón debe ser un nombre válido con exactamente un *.</translation>
    </message>
    <message>
        <source>The two patterns must differ.</source>
        <translation>Los dos patrones deben ser distintos.</translation>
    </message>
    <message>
        <source>&amp;Pairs of applications in this cluster</source>
        <translation>Pa&amp;res de aplicaciones de este clúster</translation>
    </message>
    <message>
        <source>Pattern for the left side</source>
        <translation>Patrón del lado izquierdo</translation>
    </message>
    <message>
        <source>Pattern for the right side</source>
        <translation>Patrón del lado derecho</translation>
    </message>
    <message>
        <source>The * stands for the part of the name that both applications of a pair share.</source>
        <translation>El * representa la parte del nombre que comparten las dos aplicaciones de un par.</translation>
    </message>
</context>
<context>
    <name>nesoi::Comparisons</name>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>No se pudo leer %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ConfigEditor</name>
    <message>
        <source>The stored file does not match these values, which are what programs receive. To change them, first choose a format below. Doing so replaces the file.</source>
        <translation>El archivo guardado no coincide con estos valores, que son los que reciben los programas. Para cambiarlos, elija primero un formato abajo. Esto reemplaza el archivo.</translation>
    </message>
    <message>
        <source>The configuration cannot be shown. Fix the error on the “Document” tab first.</source>
        <translation>No se puede mostrar la configuración. Corrija primero la pestaña «Documento».</translation>
    </message>
    <message>
        <source>Format</source>
        <extracomment>Of a configuration, such as YAML.</extracomment>
        <translation>Formato</translation>
    </message>
    <message>
        <source>With “JSON”, only the values are stored. All other formats store the text as a file, with its comments.</source>
        <translation>Con «JSON» solo se guardan los valores. Los demás formatos guardan el texto como archivo, con sus comentarios.</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Configuración</translation>
    </message>
    <message>
        <source>The configuration has an error. To fix it, show the file for all instances.</source>
        <translation>La configuración tiene un error. Para corregirlo, muestre el archivo para todas las instancias.</translation>
    </message>
</context>
<context>
    <name>nesoi::Connection</name>
    <message>
        <source>“%1” is not an address. Addresses look like 10.0.0.1:6553, node1:6553 or [::1]:6553.</source>
        <extracomment>%1 is the text that the user entered.</extracomment>
        <translation>«%1» no es una dirección. Las direcciones son como 10.0.0.1:6553, node1:6553 o [::1]:6553.</translation>
    </message>
    <message>
        <source>The port in “%1” must be from 1 to 65535.</source>
        <translation>El puerto en «%1» debe estar entre 1 y 65535.</translation>
    </message>
    <message>
        <source>Enter the address of at least one node.</source>
        <translation>Indique la dirección de al menos un nodo.</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionBand</name>
    <message>
        <source>Read-only: the console changes nothing here</source>
        <translation>Solo lectura: la consola no cambia nada aquí</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionChip</name>
    <message>
        <source>Not connected</source>
        <translation>No conectado</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Conectando…</translation>
    </message>
    <message>
        <source>Connected</source>
        <translation>Conectado</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>Sin conexión</translation>
    </message>
    <message>
        <source>Last node: %1</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Último nodo: %1</translation>
    </message>
    <message>
        <source>Node: %1</source>
        <translation>Nodo: %1</translation>
    </message>
    <message>
        <source>Click to choose another connection.</source>
        <translation>Haga clic para elegir otra conexión.</translation>
    </message>
    <message>
        <source>Sign-in needed</source>
        <translation>Inicie sesión</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionControl</name>
    <message>
        <source>Now connected to %1, because %2 no longer responds.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>Conectado ahora a %1, porque %2 ya no responde.</translation>
    </message>
    <message>
        <source>Now connected to %1 instead of %2.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>Conectado ahora a %1 en lugar de %2.</translation>
    </message>
    <message>
        <source>This node&apos;s data may be out of date, and your changes will reach the other nodes only later.</source>
        <translation>Los datos de este nodo pueden estar desactualizados, y los cambios solo llegarán más tarde a los demás nodos.</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more.</source>
        <translation>El clúster ya no acepta su token.</translation>
    </message>
    <message>
        <source>Sign in to see its data.</source>
        <translation>Inicie sesión para ver sus datos.</translation>
    </message>
    <message>
        <source>The node accepts only HTTPS.</source>
        <translation>El nodo solo acepta HTTPS.</translation>
    </message>
    <message>
        <source>Its disk refuses writes, or it is catching up with the other nodes.</source>
        <translation>Su disco rechaza las escrituras, o se está poniendo al día con los demás nodos.</translation>
    </message>
    <message>
        <source>%1 could not be imported</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>No se pudo importar %1</translation>
    </message>
    <message>
        <source>Cannot check whether the context file is for this cluster</source>
        <translation>No se puede comprobar si el archivo de contexto es de este clúster</translation>
    </message>
    <message>
        <source>Your token has expired.</source>
        <translation>Su token ha caducado.</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionDialog</name>
    <message>
        <source>New connection</source>
        <extracomment>Entry in the list of connections that has no name and no address yet.</extracomment>
        <translation>Nueva conexión</translation>
    </message>
    <message>
        <source>Last used: %1</source>
        <translation>Último uso: %1</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Conexiones</translation>
    </message>
    <message>
        <source>Saved connections</source>
        <translation>Conexiones guardadas</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <extracomment>Button: adds a connection.</extracomment>
        <translation>&amp;Añadir</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <extracomment>Button: removes a connection from the list.</extracomment>
        <translation>&amp;Quitar</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <extracomment>Name of a connection.</extracomment>
        <translation>&amp;Nombre</translation>
    </message>
    <message>
        <source>Such as “Production”; may be empty</source>
        <translation>Por ejemplo «Producción»; puede quedar vacío</translation>
    </message>
    <message>
        <source>A&amp;ddresses of nodes</source>
        <translation>&amp;Direcciones de nodos</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Guardar</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>&amp;Conectar</translation>
    </message>
    <message>
        <source>C&amp;olour of the window</source>
        <extracomment>The colour that marks a connection.</extracomment>
        <translation>C&amp;olor de la ventana</translation>
    </message>
    <message>
        <source>None</source>
        <extracomment>No colour.</extracomment>
        <translation>Ninguno</translation>
    </message>
    <message>
        <source>Red</source>
        <translation>Rojo</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>Naranja</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>Verde</translation>
    </message>
    <message>
        <source>Blue</source>
        <translation>Azul</translation>
    </message>
    <message>
        <source>Connect in New &amp;Window</source>
        <extracomment>Button: connects to a cluster in a new window.</extracomment>
        <translation>Conectar en &amp;ventana nueva</translation>
    </message>
    <message>
        <source>Read-on&amp;ly: the console changes nothing in this cluster</source>
        <translation>Solo &amp;lectura: la consola no cambia nada en este clúster</translation>
    </message>
    <message>
        <source>Also deletes the saved token of the connection.</source>
        <translation>También elimina el token guardado de la conexión.</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>&amp;Iniciar sesión…</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>Ce&amp;rrar sesión</translation>
    </message>
    <message>
        <source>One is enough: the console saves the addresses of the other nodes, and uses them while this one is down.</source>
        <translation>Basta con una: la consola guarda las direcciones de los demás nodos y las usa mientras este esté caído.</translation>
    </message>
</context>
<context>
    <name>nesoi::Connector</name>
    <message>
        <source>Unknown Certificate</source>
        <translation>Certificado desconocido</translation>
    </message>
    <message>
        <source>This computer does not trust the certificate of the node.</source>
        <translation>Este equipo no confía en el certificado del nodo.</translation>
    </message>
    <message>
        <source>%1

Accept the certificate only if it has the same SHA-256 fingerprint on the node:
%2

To see the fingerprint, run this command on the node:
openssl x509 -noout -fingerprint -sha256 -in FILE</source>
        <extracomment>%1: the reason. %2: 32 numbers. The command stays as it is.</extracomment>
        <translation>%1

Acepte el certificado solo si su huella SHA-256 es la misma en el nodo:
%2

Allí la muestra esta orden:
openssl x509 -noout -fingerprint -sha256 -in FILE</translation>
    </message>
    <message>
        <source>Accept Certificate</source>
        <translation>Aceptar certificado</translation>
    </message>
    <message>
        <source>The provider has sent no refresh token, so you must sign in again when the ID token expires.</source>
        <translation>El proveedor no ha enviado un token de actualización, así que deberá iniciar sesión de nuevo cuando caduque el token de ID.</translation>
    </message>
</context>
<context>
    <name>nesoi::Console</name>
    <message>
        <source>Search for “%1” in contents</source>
        <extracomment>Entry of the command palette: searches the contents of all resources for the text that was typed.</extracomment>
        <translation>Buscar «%1» en los contenidos</translation>
    </message>
    <message>
        <source>Unsent changes will be lost if the console exits</source>
        <translation>Los cambios sin enviar se perderán si se cierra la consola</translation>
    </message>
    <message>
        <source>Unsent changes from an earlier session were restored</source>
        <translation>Se han recuperado cambios sin enviar de una ejecución anterior</translation>
    </message>
    <message>
        <source>Show</source>
        <extracomment>Button: opens the first resource that has unsent changes.</extracomment>
        <translation>Mostrar</translation>
    </message>
    <message numerus="yes">
        <source>Reading the cluster&apos;s data: %Ln resource(s) so far…</source>
        <extracomment>The total number of resources is not known.</extracomment>
        <translation>
            <numerusform>Leyendo lo que hay en el clúster: %Ln recurso hasta ahora…</numerusform>
            <numerusform>Leyendo lo que hay en el clúster: %Ln recursos hasta ahora…</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>Ir a %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ContextImport</name>
    <message>
        <source>Import a Context File</source>
        <translation>Importar un archivo de contexto</translation>
    </message>
    <message>
        <source>The file is too large to be a context file.</source>
        <translation>El archivo es demasiado grande para ser un archivo de contexto.</translation>
    </message>
    <message>
        <source>This is not a valid context file: %1. Choose the admin.context from nesoid --init, or ask your administrator for a new file.</source>
        <extracomment>%1 is an English phrase, such as &quot;it is empty&quot;. The command and the file name stay as they are.</extracomment>
        <translation>No es un archivo de contexto válido: %1. Elija el admin.context de nesoid --init o pida otro archivo a su administrador.</translation>
    </message>
    <message>
        <source>The certificate in the file is damaged. Ask your administrator for a new file.</source>
        <translation>El certificado del archivo está dañado. Pida otro archivo a su administrador.</translation>
    </message>
    <message>
        <source>The token in the file is damaged. Ask your administrator for a new file.</source>
        <translation>El token del archivo está dañado. Pida otro archivo a su administrador.</translation>
    </message>
    <message numerus="yes">
        <source>The file names %Ln node(s):</source>
        <extracomment>The addresses follow.</extracomment>
        <translation>
            <numerusform>El archivo indica %Ln nodo:</numerusform>
            <numerusform>El archivo indica %Ln nodos:</numerusform>
        </translation>
    </message>
    <message>
        <source>This replaces the token and the CA of the connection “%1”.</source>
        <translation>Esto sustituye el token y la CA de la conexión «%1».</translation>
    </message>
    <message>
        <source>All users of this computer can read the token in this file. Delete the file after the import.</source>
        <translation>Todos los usuarios de este equipo pueden leer el token de este archivo. Elimine el archivo después de importarlo.</translation>
    </message>
    <message>
        <source>The file has no token, so you may have to sign in.</source>
        <translation>El archivo no tiene token, así que quizá deba iniciar sesión.</translation>
    </message>
    <message>
        <source>Import and Connect</source>
        <translation>Importar y conectar</translation>
    </message>
    <message>
        <source>Name of the connection, such as Production</source>
        <translation>Nombre de la conexión, como Producción</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyLinkAction</name>
    <message>
        <source>The link was copied: %1</source>
        <translation>Se copió el enlace: %1</translation>
    </message>
    <message>
        <source>Copy Link</source>
        <extracomment>Copies the address of what the console shows, for a web browser.</extracomment>
        <translation>Copiar el enlace</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyPlan</name>
    <message>
        <source>Tick the keys that you want to copy. All others stay as they are.</source>
        <translation>Marque las claves que desea copiar. Las demás no cambian.</translation>
    </message>
</context>
<context>
    <name>nesoi::CreateDialog</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>«%1» ya existe. Elija otro nombre.</translation>
    </message>
    <message>
        <source>It was not created. %1</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>No se creó. %1</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Contenido</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>C&amp;reate</source>
        <extracomment>Button: creates the resource on the node.</extracomment>
        <translation>C&amp;rear</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>¿Descartar lo que ha introducido?</translation>
    </message>
    <message>
        <source>&amp;Open File…</source>
        <translation>&amp;Abrir archivo…</translation>
    </message>
    <message>
        <source>It is not known whether it was created. %1 It is safe to try again.</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>No se sabe si se creó. %1 Puede volver a intentarlo sin riesgo.</translation>
    </message>
</context>
<context>
    <name>nesoi::CredentialStore</name>
    <message>
        <source>No keyring is available, so the token was saved as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>No hay ningún llavero disponible, así que el token se guardó como texto plano en %1.</translation>
    </message>
    <message>
        <source>The token was not saved: no keyring is available, and %1 can’t be written.</source>
        <translation>El token no se guardó: no hay ningún llavero disponible y no se puede escribir en %1.</translation>
    </message>
    <message>
        <source>The token could not be deleted from %1. Delete it there.</source>
        <translation>No se pudo eliminar el token de %1. Elimínelo allí.</translation>
    </message>
    <message>
        <source>The keyring did not delete the token. Delete the entry “%1” there.</source>
        <translation>El llavero no eliminó el token. Elimine allí la entrada «%1».</translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveriesPane</name>
    <message>
        <source>The test was received</source>
        <extracomment>Result of testing a web-hook.</extracomment>
        <translation>La prueba se recibió</translation>
    </message>
    <message>
        <source>Status %1 after %2.</source>
        <extracomment>Response to a web-hook. %1 is an HTTP status, such as 200, %2 a duration, such as &quot;3 ms&quot;.</extracomment>
        <translation>Código %1 tras %2.</translation>
    </message>
    <message>
        <source>The test was not received: %1</source>
        <extracomment>Result of testing a web-hook. %1: &quot;refused&quot;, &quot;timeout&quot;, …</extracomment>
        <translation>La prueba no se recibió: %1</translation>
    </message>
    <message>
        <source>It took %1.</source>
        <extracomment>Duration of a delivery. %1: such as &quot;3 ms&quot;.</extracomment>
        <translation>Tardó %1.</translation>
    </message>
    <message>
        <source>Response: “%1”</source>
        <extracomment>%1: the beginning of the response to a web-hook.</extracomment>
        <translation>La respuesta: «%1»</translation>
    </message>
    <message>
        <source>The test may not have been sent</source>
        <translation>Es posible que la prueba no se haya enviado</translation>
    </message>
    <message>
        <source>Sending…</source>
        <extracomment>Button while a test is being sent to a web-hook.</extracomment>
        <translation>Enviando…</translation>
    </message>
    <message>
        <source>Send a &amp;Test</source>
        <extracomment>Sends a test notification to a web-hook, to see whether the receiver accepts it.</extracomment>
        <translation>Enviar una prue&amp;ba</translation>
    </message>
    <message>
        <source>The last deliveries could not be read. %1</source>
        <translation>No se pudieron leer las últimas entregas. %1</translation>
    </message>
    <message>
        <source>Reading the last deliveries…</source>
        <translation>Leyendo las últimas entregas…</translation>
    </message>
    <message>
        <source>Nothing was sent recently. Send a test to see whether the receiver responds.</source>
        <translation>No se ha enviado nada últimamente. Envíe una prueba para ver si responde el receptor.</translation>
    </message>
    <message>
        <source>There is no response to show.</source>
        <extracomment>The response to a web-hook has no content.</extracomment>
        <translation>No hay ninguna respuesta que mostrar.</translation>
    </message>
    <message>
        <source>Sends a notification with the event “test” now (%1)</source>
        <translation>Envía ahora una notificación con el evento «test» (%1)</translation>
    </message>
    <message>
        <source>Last deliveries</source>
        <translation>Últimas entregas</translation>
    </message>
    <message>
        <source>The receiver&apos;s response</source>
        <translation>Respuesta del receptor</translation>
    </message>
    <message>
        <source>The node&apos;s response is not a list of deliveries.</source>
        <translation>La respuesta del nodo no es una lista de entregas.</translation>
    </message>
    <message>
        <source>The node&apos;s response does not describe a delivery.</source>
        <translation>La respuesta del nodo no es una entrega.</translation>
    </message>
    <message numerus="yes">
        <source>Nodes keep only the last %Ln attempt(s).</source>
        <translation>
            <numerusform>Los nodos solo conservan %Ln intento, el último.</numerusform>
            <numerusform>Los nodos solo conservan los últimos %Ln intentos.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveryFields</name>
    <message>
        <source>Roll out step by step</source>
        <translation>Desplegar paso a paso</translation>
    </message>
    <message>
        <source>Allow an untested change</source>
        <translation>Permitir un cambio sin probar</translation>
    </message>
    <message>
        <source>Emergency: bypass the policy</source>
        <translation>Emergencia: omitir la política</translation>
    </message>
    <message>
        <source>Canary instances get the change first. If an instance fails, the cluster rolls the change back.</source>
        <translation>Las instancias canary reciben el cambio primero. Si una instancia falla, el clúster revierte el cambio.</translation>
    </message>
    <message>
        <source>Stores the change if no instance can try it. Approvals are still required.</source>
        <translation>Guarda el cambio si ninguna instancia puede probarlo. Las aprobaciones siguen siendo necesarias.</translation>
    </message>
    <message>
        <source>Only for administrators, and for those that the policy names.</source>
        <translation>Solo para administradores y para quienes nombre la política.</translation>
    </message>
    <message>
        <source>Urgent rollout</source>
        <translation>Despliegue urgente</translation>
    </message>
    <message>
        <source>Needs no approval, but keeps the canary and the rollback.</source>
        <translation>No requiere aprobación, pero mantiene el canary y la reversión.</translation>
    </message>
    <message>
        <source>Shows or hides the options of the rollout.</source>
        <translation>Muestra u oculta las opciones del despliegue.</translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveryModel</name>
    <message>
        <source>test</source>
        <extracomment>Why a web-hook was notified: a user asked for a test.</extracomment>
        <translation>prueba</translation>
    </message>
    <message>
        <source>change</source>
        <translation>cambio</translation>
    </message>
    <message>
        <source>Sent</source>
        <extracomment>Title of a column: when a notification was sent to a web-hook.</extracomment>
        <translation>Envío</translation>
    </message>
    <message>
        <source>Outcome</source>
        <extracomment>Title of a column: whether a notification was received, and if not, why.</extracomment>
        <translation>Resultado</translation>
    </message>
    <message>
        <source>Status</source>
        <extracomment>Title of a column: the HTTP status code of the receiver&apos;s response, such as 200.</extracomment>
        <translation>Código</translation>
    </message>
    <message>
        <source>Duration</source>
        <extracomment>Title of a column: how long a delivery took.</extracomment>
        <translation>Duración</translation>
    </message>
    <message>
        <source>Cause</source>
        <extracomment>Title of a column: why a web-hook was notified: &quot;change&quot; or &quot;test&quot;.</extracomment>
        <translation>Causa</translation>
    </message>
    <message>
        <source>received</source>
        <extracomment>Outcome of a delivery to a web-hook.</extracomment>
        <translation>recibida</translation>
    </message>
    <message>
        <source>refused</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver responded, but with an error status.</extracomment>
        <translation>rechazada</translation>
    </message>
    <message>
        <source>timeout</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver did not respond in time.</extracomment>
        <translation>tiempo agotado</translation>
    </message>
    <message>
        <source>unreachable</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver could not be reached.</extracomment>
        <translation>receptor inalcanzable</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <extracomment>Outcome of a delivery to a web-hook: the TLS handshake failed, or the certificate is not trusted.</extracomment>
        <translation>fallo de TLS</translation>
    </message>
    <message>
        <source>forbidden</source>
        <extracomment>Outcome of a delivery to a web-hook: the settings of the nodes do not allow this address.</extracomment>
        <translation>prohibida</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <extracomment>A number of milliseconds.</extracomment>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>%1 s</source>
        <extracomment>A number of seconds.</extracomment>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>The receiver responded with status %1.</source>
        <extracomment>%1: an HTTP status, such as 503.</extracomment>
        <translation>El receptor respondió con el código %1.</translation>
    </message>
    <message>
        <source>The receiver did not respond within %1.</source>
        <extracomment>%1: a duration, such as &quot;10.0 s&quot;.</extracomment>
        <translation>El receptor no respondió en %1.</translation>
    </message>
</context>
<context>
    <name>nesoi::Dialog</name>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
</context>
<context>
    <name>nesoi::DiffView</name>
    <message>
        <source>&amp;Next Change</source>
        <translation>Cambio &amp;siguiente</translation>
    </message>
    <message>
        <source>&amp;Previous Change</source>
        <translation>Cambio &amp;anterior</translation>
    </message>
    <message>
        <source>&amp;Side by Side</source>
        <extracomment>Shows the texts before and after a change next to each other, instead of one below the other.</extracomment>
        <translation>Lado a &amp;lado</translation>
    </message>
    <message>
        <source>Before</source>
        <extracomment>Title of the text before a change.</extracomment>
        <translation>Antes</translation>
    </message>
    <message>
        <source>After</source>
        <extracomment>Title of the text after a change.</extracomment>
        <translation>Después</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Cambios</translation>
    </message>
    <message>
        <source>Nothing has changed.</source>
        <translation>No ha cambiado nada.</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) added</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>%n línea añadida</numerusform>
            <numerusform>%n líneas añadidas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) removed</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>%n línea quitada</numerusform>
            <numerusform>%n líneas quitadas</numerusform>
        </translation>
    </message>
    <message>
        <source>No changes</source>
        <translation>Sin cambios</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <extracomment>&quot;3 lines added, 1 line removed&quot;</extracomment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <extracomment>The selected change in a text: &quot;Change 2 of 5&quot;.</extracomment>
        <translation>Cambio %1 de %2</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Mostrar secretos</translation>
    </message>
    <message>
        <source>All lines</source>
        <extracomment>Shows the unchanged lines of a text, too.</extracomment>
        <translation>Todas las líneas</translation>
    </message>
    <message numerus="yes">
        <source>%Ln unchanged line(s)</source>
        <translation>
            <numerusform>%Ln línea sin cambios</numerusform>
            <numerusform>%Ln líneas sin cambios</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentEditor</name>
    <message>
        <source>Form</source>
        <extracomment>Tab: shows a resource as a form. The other tab shows its JSON text.</extracomment>
        <translation>Formulario</translation>
    </message>
    <message>
        <source>Text</source>
        <extracomment>Tab: shows the JSON text of a resource. The other tab shows it as a form.</extracomment>
        <translation>Texto</translation>
    </message>
    <message>
        <source>Configuration</source>
        <extracomment>Tab: shows the configuration file of an application.</extracomment>
        <translation>Configuración</translation>
    </message>
    <message>
        <source>Document</source>
        <extracomment>Tab: shows all of an application as JSON.</extracomment>
        <translation>Documento</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Mostrar secretos</translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentsPage</name>
    <message>
        <source>De&amp;lete…</source>
        <translation>&amp;Eliminar…</translation>
    </message>
</context>
<context>
    <name>nesoi::EditMenu</name>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Deshacer</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Rehacer</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>Cor&amp;tar</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Copiar</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>&amp;Pegar</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>Seleccionar t&amp;odo</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Editar</translation>
    </message>
</context>
<context>
    <name>nesoi::EditSession</name>
    <message>
        <source>%1 was not saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 no se guardó</translation>
    </message>
    <message>
        <source>Show it</source>
        <extracomment>Button: shows the resource that could not be saved.</extracomment>
        <translation>Mostrarlo</translation>
    </message>
    <message>
        <source>What was changed elsewhere in %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Lo que se cambió en otro lugar en %1</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Cerrar</translation>
    </message>
    <message>
        <source>When you started editing</source>
        <extracomment>Title of the version that the user began to edit.</extracomment>
        <translation>Al empezar</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Title of the version that is stored on the server.</extracomment>
        <translation>Ahora</translation>
    </message>
    <message>
        <source>It is not known whether %1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>No se sabe si se guardó %1</translation>
    </message>
</context>
<context>
    <name>nesoi::EditedDelegate</name>
    <message>
        <source>%1 •</source>
        <extracomment>Entry in a list for a resource with unsaved changes. %1: its name.</extracomment>
        <translation>%1 •</translation>
    </message>
    <message>
        <source>%1, edited</source>
        <extracomment>Read out by screen readers for a resource with unsaved changes. %1: its name.</extracomment>
        <translation>%1, editado</translation>
    </message>
</context>
<context>
    <name>nesoi::EditorHints</name>
    <message>
        <source>Your text is kept. When you save, you can merge the two versions.</source>
        <translation>Su texto se conserva. Al guardar se muestran ambos para combinarlos.</translation>
    </message>
    <message>
        <source>This resource was changed elsewhere while you were editing it</source>
        <translation>Este recurso se cambió en otro lugar mientras lo editaba</translation>
    </message>
    <message>
        <source>Changed by %1.</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>Cambiado por %1.</translation>
    </message>
    <message>
        <source>Show what changed</source>
        <extracomment>Button: shows the difference between two texts.</extracomment>
        <translation>Mostrar qué cambió</translation>
    </message>
    <message>
        <source>Merge…</source>
        <extracomment>Button: merges two texts.</extracomment>
        <translation>Combinar…</translation>
    </message>
    <message>
        <source>Take theirs</source>
        <extracomment>Button: replaces the user&apos;s own text with the one of another user.</extracomment>
        <translation>Tomar lo suyo</translation>
    </message>
    <message>
        <source>This application has no schema yet</source>
        <translation>Esta aplicación aún no tiene esquema</translation>
    </message>
    <message>
        <source>This schema is a proposal, based on the current configuration. After you save it, nodes refuse configurations that violate it.</source>
        <translation>Esta es una propuesta basada en su configuración actual. Cuando la guarde, los nodos rechazarán las configuraciones que no la cumplan.</translation>
    </message>
    <message>
        <source>This resource was deleted elsewhere</source>
        <translation>Este recurso se eliminó en otro lugar</translation>
    </message>
    <message>
        <source>Create again…</source>
        <translation>Volver a crear…</translation>
    </message>
    <message>
        <source>You can read this resource, but not change it</source>
        <translation>Puede leer este recurso, pero no modificarlo</translation>
    </message>
    <message>
        <source>This connection is read-only. To change that, open File → Connections.</source>
        <translation>Esta conexión es de solo lectura. Para cambiarlo, abra Archivo → Conexiones.</translation>
    </message>
    <message>
        <source>Your token “%1” has no write permission on %2. Ask an administrator to grant it.</source>
        <extracomment>%1: name of a token, %2: path of a resource.</extracomment>
        <translation>Su token «%1» no tiene permiso de escritura en %2. Pídaselo a un administrador.</translation>
    </message>
    <message>
        <source>This resource could not be read</source>
        <translation>No se pudo leer este recurso</translation>
    </message>
    <message>
        <source>It is not known whether your changes were saved</source>
        <translation>No se sabe si se guardaron sus cambios</translation>
    </message>
    <message>
        <source>Your changes were not saved</source>
        <translation>No se guardaron sus cambios</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Reintentar</translation>
    </message>
    <message>
        <source>You can create it again with the text that you see here.</source>
        <translation>Puede volver a crearlo con el texto que ve aquí.</translation>
    </message>
    <message>
        <source>This resource does not exist yet. Save it to create it.</source>
        <translation>Este recurso aún no existe. Guárdelo para crearlo.</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportDocument</name>
    <message>
        <source>This is not a Nesoi export file.</source>
        <translation>Este archivo no ha sido exportado por Nesoi.</translation>
    </message>
    <message>
        <source>The file has format version %1, which this console does not support.</source>
        <translation>El archivo es de la versión %1 del formato, que esta consola no conoce.</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportJob</name>
    <message>
        <source>The connection has changed.</source>
        <translation>La conexión ha cambiado.</translation>
    </message>
</context>
<context>
    <name>nesoi::FileExchange</name>
    <message>
        <source>Export</source>
        <translation>Exportar</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kind of file.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importar</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>Todos los archivos (*)</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>Exportando…</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>Progress</comment>
        <extracomment>Progress: how many of how many resources.</extracomment>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Nothing was exported</source>
        <translation>No se exportó nada</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>No se pudo escribir %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) were exported</source>
        <translation>
            <numerusform>Se exportó %Ln recurso</numerusform>
            <numerusform>Se exportaron %Ln recursos</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>No se pudo leer %1</translation>
    </message>
    <message>
        <source>The file is too large to be a Nesoi export.</source>
        <translation>Es demasiado grande para ser una exportación de Nesoi.</translation>
    </message>
    <message>
        <source>Import %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>Importar %1</translation>
    </message>
    <message>
        <source>%1 omits resources that were deleted during the export, or that your token does not have permission to read: %2</source>
        <extracomment>%1: name of a file. %2: a list of paths.</extracomment>
        <translation>En %1 falta lo que se eliminó entretanto o lo que su token no permite leer: %2</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>Leyendo %1…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) imported from %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>
            <numerusform>%Ln recurso importado de %1</numerusform>
            <numerusform>%Ln recursos importados de %1</numerusform>
        </translation>
    </message>
    <message>
        <source>This is a context file. Choose “Import a Context File” in the File menu.</source>
        <translation>Es un archivo de contexto. Elija «Importar un archivo de contexto» en el menú Archivo.</translation>
    </message>
    <message>
        <source>This is a folder. Store it with “nesoi put /app/NAME/config FOLDER”. You can then edit its files here.</source>
        <translation>Esto es una carpeta. Guárdela con «nesoi put /app/NOMBRE/config CARPETA». Después podrá editar sus archivos aquí.</translation>
    </message>
</context>
<context>
    <name>nesoi::FindBar</name>
    <message>
        <source>Find</source>
        <translation>Buscar</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>Texto que buscar</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>Distinguir &amp;mayúsculas</translation>
    </message>
    <message>
        <source>Previous match (Shift+F3)</source>
        <extracomment>Tooltip of a button that goes to the previous match of a search.</extracomment>
        <translation>Coincidencia anterior (Mayús+F3)</translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation>Coincidencia anterior</translation>
    </message>
    <message>
        <source>Next match (F3)</source>
        <extracomment>Tooltip of a button that goes to the next match of a search.</extracomment>
        <translation>Coincidencia siguiente (F3)</translation>
    </message>
    <message>
        <source>Next match</source>
        <translation>Coincidencia siguiente</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Cerrar (Esc)</translation>
    </message>
    <message>
        <source>Close the search</source>
        <translation>Cerrar la búsqueda</translation>
    </message>
    <message>
        <source>Not found</source>
        <translation>No encontrado</translation>
    </message>
    <message>
        <source>More than %1</source>
        <extracomment>%1 is a large number of matches of a search. There are more.</extracomment>
        <translation>Más de %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <extracomment>Which match of a search is selected: &quot;3 of 12&quot;.</extracomment>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Reemplazar por</translation>
    </message>
    <message>
        <source>Replace</source>
        <extracomment>Button: replaces the selected match of a search.</extracomment>
        <translation>Reemplazar</translation>
    </message>
    <message>
        <source>Replace All</source>
        <translation>Reemplazar todo</translation>
    </message>
    <message numerus="yes">
        <source>%Ln replaced</source>
        <extracomment>How many matches of a search were replaced.</extracomment>
        <translation>
            <numerusform>%Ln reemplazo</numerusform>
            <numerusform>%Ln reemplazos</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::FirstSteps</name>
    <message>
        <source>Store a configuration</source>
        <translation>Guardar una configuración</translation>
    </message>
    <message>
        <source>Drop a configuration file on this window, or choose one.</source>
        <translation>Suelte un archivo de configuración en esta ventana o elija uno.</translation>
    </message>
    <message>
        <source>Choose a File…</source>
        <translation>Elegir un archivo…</translation>
    </message>
    <message>
        <source>Register a service</source>
        <translation>Registrar un servicio</translation>
    </message>
    <message>
        <source>Add its first host here, or let your program register itself.</source>
        <translation>Añada aquí su primer host o deje que su programa se registre por sí mismo.</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>Nuevo servicio…</translation>
    </message>
    <message>
        <source>Import existing data</source>
        <translation>Importar datos existentes</translation>
    </message>
    <message>
        <source>Bring in an export of another Nesoi cluster.</source>
        <translation>Incorpore una exportación de otro clúster de Nesoi.</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importar…</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>Se copió el comando.</translation>
    </message>
    <message>
        <source>Copy the Command</source>
        <translation>Copiar el comando</translation>
    </message>
</context>
<context>
    <name>nesoi::FolderEditor</name>
    <message>
        <source>Files</source>
        <translation>Archivos</translation>
    </message>
    <message>
        <source>Add File…</source>
        <translation>Añadir archivo…</translation>
    </message>
    <message>
        <source>Rename File…</source>
        <translation>Renombrar archivo…</translation>
    </message>
    <message>
        <source>Remove File</source>
        <translation>Quitar archivo</translation>
    </message>
    <message>
        <source>%1 •</source>
        <translation>%1 •</translation>
    </message>
    <message>
        <source>%1, edited</source>
        <translation>%1, editado</translation>
    </message>
    <message>
        <source>New File</source>
        <translation>Nuevo archivo</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>Renombrar %1</translation>
    </message>
    <message>
        <source>The path in the folder, such as sites/shop.conf</source>
        <translation>La ruta en la carpeta, por ejemplo sites/shop.conf</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>Aceptar</translation>
    </message>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <translation>«%1» ya existe. Elija otro nombre.</translation>
    </message>
</context>
<context>
    <name>nesoi::HandOverDialog</name>
    <message>
        <source>Hand over the vote of %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>¿Transferir el voto de %1?</translation>
    </message>
    <message>
        <source>New voter</source>
        <translation>Nuevo votante</translation>
    </message>
    <message>
        <source>The other voters keep their votes. Checking that they are running takes a few seconds.</source>
        <translation>Los demás votantes conservan su voto. Comprobar que están en marcha lleva unos segundos.</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote</source>
        <translation>&amp;Transferir el voto</translation>
    </message>
    <message>
        <source>All running nodes have a vote already. Add a node first.</source>
        <translation>Todos los nodos en marcha ya tienen voto. Añada primero un nodo.</translation>
    </message>
    <message>
        <source>The voters have changed meanwhile. Close this dialog, and check them.</source>
        <translation>Los votantes han cambiado entretanto. Cierre este diálogo y compruébelos.</translation>
    </message>
    <message>
        <source>Nothing was changed, because %1 is silent. Check that it is running.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>No se cambió nada porque %1 no da señales. Compruebe que está en marcha.</translation>
    </message>
    <message>
        <source>The handover has begun. It is complete once no outgoing voter is listed.</source>
        <translation>La transferencia ha comenzado. Habrá terminado cuando no figure ningún votante saliente.</translation>
    </message>
</context>
<context>
    <name>nesoi::HitModel</name>
    <message>
        <source>Names, tokens and the values that come from a file are not replaced here.</source>
        <translation>Los nombres, los tokens y los valores que vienen de un archivo no se reemplazan aquí.</translation>
    </message>
</context>
<context>
    <name>nesoi::HookForm</name>
    <message>
        <source>Address of the receiver</source>
        <translation>Dirección del receptor</translation>
    </message>
    <message>
        <source>Nesoi sends a request to this URL after each change.</source>
        <translation>Nesoi envía una petición a esta URL después de cada cambio.</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>Secreto</translation>
    </message>
    <message>
        <source>The receiver uses the secret to verify that a notification comes from Nesoi. Copy a new secret before you save: it will not be shown again.</source>
        <translation>Con él, el receptor comprueba que una notificación viene de Nesoi. Copie un secreto nuevo antes de guardar: no se vuelve a mostrar.</translation>
    </message>
    <message>
        <source>Also notify on heartbeats</source>
        <extracomment>Check box of a web-hook. Heartbeats are repeated registrations of a host that change nothing.</extracomment>
        <translation>Notificar también los latidos</translation>
    </message>
    <message>
        <source>Hosts that send heartbeats cause a notification every few seconds.</source>
        <translation>Los hosts que envían latidos provocan una notificación cada pocos segundos.</translation>
    </message>
    <message>
        <source>A program</source>
        <extracomment>The receiver of a web-hook is a program, and not a chat service such as Slack.</extracomment>
        <translation>Un programa</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Receptor</translation>
    </message>
    <message>
        <source>A chat service gets human-readable messages. Its address is a secret, so only the beginning is shown after you save.</source>
        <translation>Un chat recibe mensajes para personas. Su dirección es un secreto, así que solo se vuelve a mostrar su comienzo.</translation>
    </message>
    <message>
        <source>End each message with a link to the web page</source>
        <extracomment>Check box of a web-hook for a chat.</extracomment>
        <translation>Terminar cada mensaje con un enlace a la página web</translation>
    </message>
    <message>
        <source>The nodes need the option --public-url for this.</source>
        <translation>Para ello, los nodos necesitan la opción --public-url.</translation>
    </message>
</context>
<context>
    <name>nesoi::HookList</name>
    <message>
        <source>Web-hooks</source>
        <translation>Web-hooks</translation>
    </message>
    <message>
        <source>Filter by watched resource, name or endpoint</source>
        <translation>Filtrar por lo observado, nombre o punto de acceso</translation>
    </message>
    <message>
        <source>New Web-hook…</source>
        <translation>Nuevo web-hook…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s)</source>
        <translation>
            <numerusform>%Ln web-hook</numerusform>
            <numerusform>%Ln web-hooks</numerusform>
        </translation>
    </message>
    <message>
        <source>No web-hooks yet</source>
        <translation>Aún no hay web-hooks</translation>
    </message>
    <message>
        <source>A web-hook watches an application or a service. Whenever that changes, Nesoi sends a request to a URL that you choose.</source>
        <translation>Un web-hook observa una aplicación o un servicio: con cada cambio, Nesoi envía una petición a la URL que usted elija.</translation>
    </message>
    <message>
        <source>The filter searches watched resources, names and endpoints. A web-hook must contain all the words.</source>
        <translation>Se busca en lo observado, los nombres y los puntos de acceso; cada web-hook debe contener todas las palabras.</translation>
    </message>
    <message>
        <source>Reading web-hooks…</source>
        <translation>Leyendo web-hooks…</translation>
    </message>
    <message>
        <source>Web-hooks appear as soon as a node can be reached.</source>
        <translation>Los web-hooks se muestran en cuanto responde un nodo.</translation>
    </message>
    <message>
        <source>No web-hook watches %1</source>
        <translation>Ningún web-hook observa %1</translation>
    </message>
    <message>
        <source>Create one, and Nesoi sends a request to a URL of your choice after every change.</source>
        <translation>Cree uno y Nesoi enviará una petición a la URL que usted elija con cada cambio.</translation>
    </message>
    <message>
        <source>All</source>
        <extracomment>Filter: all web-hooks.</extracomment>
        <translation>Todos</translation>
    </message>
    <message>
        <source>Show the web-hooks of all applications and services</source>
        <translation>Mostrar los web-hooks de todas las aplicaciones y todos los servicios</translation>
    </message>
    <message>
        <source>Only for %1</source>
        <extracomment>Filter: only web-hooks that watch %1 (&quot;/app/shop&quot;).</extracomment>
        <translation>Solo para %1</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>Filter: web-hooks whose last deliveries have failed. %1: their number.</extracomment>
        <translation>Falla</translation>
    </message>
    <message>
        <source>Failing (%1)</source>
        <translation>Falla (%1)</translation>
    </message>
    <message>
        <source>No web-hook is failing</source>
        <translation>Ningún web-hook falla</translation>
    </message>
    <message>
        <source>All receivers accept their notifications.</source>
        <translation>Todos los receptores aceptan sus notificaciones.</translation>
    </message>
    <message>
        <source>No web-hook is known to be failing</source>
        <translation>No se conoce ningún web-hook que falle</translation>
    </message>
</context>
<context>
    <name>nesoi::HookModel</name>
    <message>
        <source>idle</source>
        <extracomment>State of a web-hook: no notification was sent to it yet.</extracomment>
        <translation>inactivo</translation>
    </message>
    <message>
        <source>healthy</source>
        <extracomment>State of a web-hook: the last notification was received.</extracomment>
        <translation>sano</translation>
    </message>
    <message>
        <source>retrying</source>
        <extracomment>State of a web-hook: the last delivery failed and will be repeated.</extracomment>
        <translation>reintentando</translation>
    </message>
    <message>
        <source>failing</source>
        <extracomment>State of a web-hook: deliveries failed for too long, and have stopped.</extracomment>
        <translation>falla</translation>
    </message>
    <message>
        <source>Last response: %1.</source>
        <extracomment>Result of the last delivery to a web-hook: %1 is an HTTP status code, such as 503, or a word such as &quot;timeout&quot;.</extracomment>
        <translation>Última respuesta: %1.</translation>
    </message>
    <message>
        <source>Next attempt: %1.</source>
        <extracomment>When a delivery to a web-hook will be repeated: %1 is a date and time.</extracomment>
        <translation>Próximo intento: %1.</translation>
    </message>
    <message>
        <source>Watches</source>
        <extracomment>Title of a column: the resource that a web-hook watches, &quot;/app/shop&quot;.</extracomment>
        <translation>Observa</translation>
    </message>
    <message>
        <source>Web-hook</source>
        <extracomment>Title of a column: the name of a web-hook.</extracomment>
        <translation>Web-hook</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <extracomment>Title of a column: the URL to which a web-hook&apos;s notifications are sent.</extracomment>
        <translation>Punto de acceso</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: the delivery state of a web-hook, such as &quot;healthy&quot; or &quot;retrying&quot;.</extracomment>
        <translation>Estado</translation>
    </message>
    <message>
        <source>Failures</source>
        <extracomment>Title of a column: how many deliveries in a row have failed.</extracomment>
        <translation>Fallos</translation>
    </message>
    <message>
        <source>Last delivery</source>
        <extracomment>Title of a column: when the last notification was sent to a web-hook.</extracomment>
        <translation>Última entrega</translation>
    </message>
    <message>
        <source>last failed</source>
        <extracomment>State of a web-hook: the last attempt, a test, failed, and no other notification is pending.</extracomment>
        <translation>último intento fallido</translation>
    </message>
</context>
<context>
    <name>nesoi::HooksPage</name>
    <message>
        <source>Web-hooks</source>
        <translation>Web-hooks</translation>
    </message>
    <message>
        <source>&amp;New Web-hook…</source>
        <translation>&amp;Nuevo web-hook…</translation>
    </message>
    <message>
        <source>Show &amp;Watched Resource</source>
        <translation>Mostrar el recurso ob&amp;servado</translation>
    </message>
    <message>
        <source>No web-hook selected</source>
        <translation>Ningún web-hook seleccionado</translation>
    </message>
    <message>
        <source>Choose one in the list to edit it and to see its recent deliveries.</source>
        <translation>Elija uno en la lista para verlo y editarlo, y para ver lo que se le ha enviado últimamente.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) selected</source>
        <translation>
            <numerusform>%Ln web-hook seleccionado</numerusform>
            <numerusform>%Ln web-hooks seleccionados</numerusform>
        </translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Tab: the notifications that were sent to a web-hook.</extracomment>
        <translation>Entregas</translation>
    </message>
</context>
<context>
    <name>nesoi::HostForm</name>
    <message>
        <source>Name of the address</source>
        <translation>Nombre de la dirección</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Dirección</translation>
    </message>
    <message>
        <source>Add Address</source>
        <translation>Añadir dirección</translation>
    </message>
    <message>
        <source>Remove this address</source>
        <translation>Quitar esta dirección</translation>
    </message>
    <message>
        <source>Addresses</source>
        <extracomment>Heading of a list: where other programs reach a host.</extracomment>
        <translation>Direcciones</translation>
    </message>
    <message>
        <source>Other programs find the host here. Each address has a name.</source>
        <translation>Aquí encuentran el host otros programas. Cada dirección tiene un nombre.</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>segundos</translation>
    </message>
    <message>
        <source>minutes</source>
        <translation>minutos</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>horas</translation>
    </message>
    <message>
        <source>days</source>
        <translation>días</translation>
    </message>
    <message>
        <source>Expire after no heartbeat for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>Caduca sin latidos durante</translation>
    </message>
    <message>
        <source>The host must register again within this time. Otherwise, it counts as expired.</source>
        <translation>El host debe volver a registrarse dentro de este plazo. Si no, se considera caducado.</translation>
    </message>
    <message>
        <source>Delete after being expired for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>Se elimina si lleva caducado</translation>
    </message>
    <message>
        <source>Without this, an expired host stays in the list.</source>
        <translation>Sin esto, un host caducado permanece en la lista.</translation>
    </message>
    <message>
        <source>Is the master of the service</source>
        <extracomment>Check box: one host of a service can be its master.</extracomment>
        <translation>Es el maestro del servicio</translation>
    </message>
    <message>
        <source>Clients that need exactly one host of the service use this one.</source>
        <translation>Los clientes que necesitan exactamente un host del servicio usan este.</translation>
    </message>
    <message>
        <source>second</source>
        <extracomment>Units of time after the number 1.</extracomment>
        <translation>segundo</translation>
    </message>
    <message>
        <source>minute</source>
        <translation>minuto</translation>
    </message>
    <message>
        <source>hour</source>
        <translation>hora</translation>
    </message>
    <message>
        <source>day</source>
        <translation>día</translation>
    </message>
</context>
<context>
    <name>nesoi::HostList</name>
    <message>
        <source>Hosts of %1</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>Hosts de %1</translation>
    </message>
    <message>
        <source>New Host…</source>
        <translation>Nuevo host…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln host</numerusform>
            <numerusform>%Ln hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has no hosts any more</source>
        <translation>%1 ya no tiene hosts</translation>
    </message>
    <message>
        <source>%1 has no hosts</source>
        <translation>%1 no tiene hosts</translation>
    </message>
    <message>
        <source>Reading hosts…</source>
        <translation>Leyendo hosts…</translation>
    </message>
    <message>
        <source>Hosts appear as soon as a node can be reached.</source>
        <translation>Los hosts se muestran en cuanto responde un nodo.</translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>Hosts caducados</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired host(s)</source>
        <translation>
            <numerusform>%Ln host caducado</numerusform>
            <numerusform>%Ln hosts caducados</numerusform>
        </translation>
    </message>
    <message>
        <source>No host has expired</source>
        <translation>Ningún host ha caducado</translation>
    </message>
    <message>
        <source>No host has missed its heartbeats.</source>
        <translation>Todos los hosts envían sus latidos.</translation>
    </message>
    <message>
        <source>Filter by name, label or endpoint</source>
        <translation>Filtrar por nombre, etiqueta o punto de acceso</translation>
    </message>
    <message>
        <source>The filter searches names, labels and endpoints. A host must contain all the words.</source>
        <translation>Se busca en los nombres, las etiquetas y los puntos de acceso; cada host debe contener todas las palabras.</translation>
    </message>
    <message>
        <source>Filter by service, name, label or endpoint</source>
        <translation>Filtrar por servicio, nombre, etiqueta o punto de acceso</translation>
    </message>
    <message>
        <source>The filter searches services, names, labels and endpoints. A host must contain all the words.</source>
        <translation>Se busca en los servicios, los nombres, las etiquetas y los puntos de acceso; cada host debe contener todas las palabras.</translation>
    </message>
    <message>
        <source>A host appears as soon as a healthy instance registers, or you create one.</source>
        <translation>Un host aparece cuando se registra una instancia sana o usted crea uno.</translation>
    </message>
</context>
<context>
    <name>nesoi::HostModel</name>
    <message>
        <source>alive</source>
        <extracomment>State of a host: its last heartbeat is within its lifetime (TTL), or it has no lifetime.</extracomment>
        <translation>vivo</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>caducado</translation>
    </message>
    <message>
        <source>master</source>
        <extracomment>Of a host: it is the master of its service.</extracomment>
        <translation>maestro</translation>
    </message>
    <message>
        <source>outdated</source>
        <extracomment>Of a host: it says that it is the master, but another host has said so more recently.</extracomment>
        <translation>superado</translation>
    </message>
    <message>
        <source>This host claims to be the master, but another host made that claim later. Clients use the other host.</source>
        <translation>Dice ser el maestro, pero otro host lo dijo después: los clientes confían en ese otro.</translation>
    </message>
    <message>
        <source>Host</source>
        <extracomment>Title of a column: the name of a host of a service.</extracomment>
        <translation>Host</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a host is alive or expired.</extracomment>
        <translation>Estado</translation>
    </message>
    <message>
        <source>Endpoints</source>
        <extracomment>Title of a column: the URLs of a host.</extracomment>
        <translation>Puntos de acceso</translation>
    </message>
    <message>
        <source>Master</source>
        <extracomment>Title of a column: whether the host is the master.</extracomment>
        <translation>Maestro</translation>
    </message>
    <message>
        <source>TTL</source>
        <extracomment>Title of a column: how long a host stays alive without a heartbeat (time to live).</extracomment>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when the host was last changed or sent its last heartbeat.</extracomment>
        <translation>Actualización</translation>
    </message>
    <message>
        <source>Configuration</source>
        <extracomment>Title of a column: which versions of which applications a host uses, such as &quot;shop: 3f9c2ab&quot;.</extracomment>
        <translation>Configuración</translation>
    </message>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the service to which a host belongs.</extracomment>
        <translation>Servicio</translation>
    </message>
    <message>
        <source>It uses the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>Usa %1 en la versión de %2.</translation>
    </message>
    <message>
        <source>It has refused the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>Ha rechazado %1 en la versión de %2.</translation>
    </message>
    <message>
        <source>Labels</source>
        <extracomment>Title of a column: the labels of a host, such as &quot;canary&quot;.</extracomment>
        <translation>Etiquetas</translation>
    </message>
    <message>
        <source>Its --verify command did not accept the change.</source>
        <translation>Su orden --verify no ha aceptado el cambio.</translation>
    </message>
    <message>
        <source>Its --verify command refused the change with exit code %1.</source>
        <translation>Su orden --verify rechaza el cambio con el código de salida %1.</translation>
    </message>
    <message>
        <source>Its program cannot be started with the change.</source>
        <translation>Su programa no se puede iniciar con el cambio.</translation>
    </message>
    <message>
        <source>Its program exited with code %1 after the change.</source>
        <translation>Su programa ha terminado con el código de salida %1 tras el cambio.</translation>
    </message>
    <message>
        <source>Its health check has failed since the change.</source>
        <extracomment>The health check of an instance.</extracomment>
        <translation>Su comprobación de estado ha fallado después del cambio.</translation>
    </message>
    <message>
        <source>It cannot write the new file.</source>
        <translation>No puede escribir el archivo nuevo.</translation>
    </message>
    <message>
        <source>Its template cannot be rendered with the change.</source>
        <translation>Su plantilla no se puede procesar con el cambio.</translation>
    </message>
    <message>
        <source>Its --reload or --restart command failed with the change.</source>
        <translation>Su orden --reload o --restart ha fallado con el cambio.</translation>
    </message>
    <message>
        <source>It expired after the change.</source>
        <translation>Ha caducado tras el cambio.</translation>
    </message>
    <message>
        <source>It has restarted repeatedly since the change.</source>
        <translation>Se ha reiniciado una y otra vez desde el cambio.</translation>
    </message>
    <message>
        <source>It exited and did not register again in time.</source>
        <translation>Ha terminado y no se ha vuelto a registrar a tiempo.</translation>
    </message>
    <message>
        <source>It did not become healthy in time after the change.</source>
        <translation>No ha llegado a estar sano a tiempo con el cambio.</translation>
    </message>
    <message>
        <source>out of service</source>
        <extracomment>State of a host: a user has hidden it from clients, for example to repair it.</extracomment>
        <translation>fuera de servicio</translation>
    </message>
    <message>
        <source>It cannot get a secret, or cannot write it into the file.</source>
        <translation>No puede obtener un secreto o no puede escribirlo en el archivo.</translation>
    </message>
    <message>
        <source>A metric exceeded its limit: %1</source>
        <extracomment>%1: English text with the name of a metric, its value and its limit.</extracomment>
        <translation>Una métrica ha superado su límite: %1</translation>
    </message>
    <message>
        <source>A metric had no value: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>Una métrica no tenía ningún valor: %1</translation>
    </message>
    <message>
        <source>The change can no longer be stored: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>El cambio ya no se puede guardar: %1</translation>
    </message>
    <message>
        <source>Its patches cannot be applied together.</source>
        <translation>Sus parches no se pueden aplicar juntos.</translation>
    </message>
    <message>
        <source>held by the floor</source>
        <extracomment>State of a host: it has expired, but clients still get it, because its service has too few live hosts.</extracomment>
        <translation>retenido por el mínimo</translation>
    </message>
    <message>
        <source>A site was lost: %1</source>
        <extracomment>A site is a data centre, for example. %1: English text that names it.</extracomment>
        <translation>Se perdió un sitio: %1</translation>
    </message>
    <message>
        <source>%1 (refused %2)</source>
        <extracomment>About a host. %1: such as &quot;shop: 3f9c2ab&quot;; %2: the name of a later version.</extracomment>
        <translation>%1 (rechazó %2)</translation>
    </message>
</context>
<context>
    <name>nesoi::HttpClient</name>
    <message>
        <source>Nothing is listening at %1.</source>
        <translation>Nada responde en %1.</translation>
    </message>
    <message>
        <source>Cannot resolve the host name in %1.</source>
        <translation>No se puede resolver el nombre de host en %1.</translation>
    </message>
    <message>
        <source>%1 cannot be reached.</source>
        <translation>No se alcanza %1.</translation>
    </message>
    <message>
        <source>%1 did not respond in time.</source>
        <translation>%1 no respondió a tiempo.</translation>
    </message>
    <message>
        <source>The connection to %1 was lost before it responded.</source>
        <translation>La conexión con %1 se perdió antes de que respondiera.</translation>
    </message>
    <message>
        <source>The response from %1 is too large.</source>
        <translation>La respuesta de %1 es demasiado grande.</translation>
    </message>
    <message>
        <source>%1 has no certificate that this computer trusts.</source>
        <translation>%1 no tiene un certificado en el que este equipo confíe.</translation>
    </message>
    <message>
        <source>The response from %1 (status %2) is not from a Nesoi node. Check the address, and any proxy in front of the node.</source>
        <extracomment>%1 is an address. %2 is an HTTP status code, such as 302.</extracomment>
        <translation>La respuesta de %1 (estado %2) no procede de un nodo de Nesoi. Compruebe la dirección y cualquier proxy situado delante del nodo.</translation>
    </message>
</context>
<context>
    <name>nesoi::ImportPlan</name>
    <message>
        <source>Skipped, because they are not applications, schemas, hosts or web-hooks: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>Se omiten porque no son aplicaciones, esquemas, hosts ni web-hooks: %1</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>El archivo está incompleto: su campo «gaps» indica lo que falta.</translation>
    </message>
    <message>
        <source>“config” does not match the file, so programs will not get the file. In an export, edit the file&apos;s “text” and remove “config”.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>«config» no coincide con el archivo, así que los programas no recibirán el archivo. En una exportación, edite su «text» y quite «config».</translation>
    </message>
</context>
<context>
    <name>nesoi::InstanceModel</name>
    <message>
        <source>Instance</source>
        <translation>Instancia</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the version of a configuration that an instance runs.</extracomment>
        <translation>Versión</translation>
    </message>
    <message>
        <source>Patches</source>
        <extracomment>Title of a column: the entries of the field “for” that apply to an instance.</extracomment>
        <translation>Parches</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Estado</translation>
    </message>
    <message>
        <source>Site</source>
        <extracomment>Title of a column: a data centre, for example.</extracomment>
        <translation>Sitio</translation>
    </message>
    <message>
        <source>Since %1</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Desde %1</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why an instance has its state or its version.</extracomment>
        <translation>Motivo</translation>
    </message>
    <message>
        <source>waiting</source>
        <extracomment>State of an instance: it has no configuration yet.</extracomment>
        <translation>en espera</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>iniciándose</translation>
    </message>
    <message>
        <source>serving</source>
        <extracomment>State of an instance: it is healthy, and gets requests.</extracomment>
        <translation>en servicio</translation>
    </message>
    <message>
        <source>unhealthy</source>
        <translation>con fallos</translation>
    </message>
    <message>
        <source>restarting</source>
        <translation>reiniciándose</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>caída</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>detenida</translation>
    </message>
    <message>
        <source>silent</source>
        <extracomment>State of an instance: its heartbeats have stopped.</extracomment>
        <translation>en silencio</translation>
    </message>
    <message>
        <source>token refused</source>
        <translation>token rechazado</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>desconocido</translation>
    </message>
    <message>
        <source>stored (%1)</source>
        <extracomment>These are about the version of a configuration that an instance runs. %1: its name, such as 3f9c2ab.</extracomment>
        <translation>guardada (%1)</translation>
    </message>
    <message>
        <source>unconfirmed (%1)</source>
        <translation>sin confirmar (%1)</translation>
    </message>
    <message>
        <source>trying (%1)</source>
        <translation>en prueba (%1)</translation>
    </message>
    <message>
        <source>old (%1)</source>
        <translation>antigua (%1)</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>The version of an instance that has no configuration.</extracomment>
        <translation>ninguna</translation>
    </message>
    <message>
        <source>Its file is current, but its program was not restarted or signalled.</source>
        <translation>Su archivo está al día, pero su programa no se reinició ni recibió una señal.</translation>
    </message>
    <message>
        <source>Its token may not read the application.</source>
        <translation>El token de la instancia no tiene permiso para leer la aplicación.</translation>
    </message>
    <message>
        <source>It is still reading the application.</source>
        <extracomment>These say why an instance has no configuration.</extracomment>
        <translation>La instancia todavía está leyendo la aplicación.</translation>
    </message>
    <message>
        <source>The application does not exist.</source>
        <translation>La aplicación no existe.</translation>
    </message>
    <message>
        <source>It cannot get a secret.</source>
        <translation>La instancia no puede obtener un secreto.</translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesLine</name>
    <message numerus="yes">
        <source>%1, %Ln refused</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, rechazada por %Ln</numerusform>
            <numerusform>%1, rechazada por %Ln</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln in a rollout</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln en un despliegue</numerusform>
            <numerusform>%1, %Ln en un despliegue</numerusform>
        </translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>Ninguna instancia está en servicio</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>Estado y versión en ejecución desconocidos</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>%L1 de %Ln instancia sana</numerusform>
            <numerusform>%L1 de %Ln instancias sanas</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1, que se sepa</translation>
    </message>
    <message>
        <source>Stored version on %L1 of %L2</source>
        <extracomment>%1 and %2: numbers of instances.</extracomment>
        <translation>Versión guardada en %L1 de %L2</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln unconfirmed</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln sin confirmar</numerusform>
            <numerusform>%1, %Ln sin confirmar</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesTab</name>
    <message>
        <source>Instances</source>
        <extracomment>Title of a tab: the running copies of an application&apos;s program.</extracomment>
        <translation>Instancias</translation>
    </message>
    <message>
        <source>Restore Working Version…</source>
        <translation>Restaurar versión operativa…</translation>
    </message>
    <message>
        <source>Taking turns: %L1 done, %L2 trying, %L3 waiting</source>
        <extracomment>Instances get a change one after the other. %1, %2 and %3: their numbers.</extracomment>
        <translation>Por turnos: %L1 con el cambio, %L2 en prueba, %L3 en espera</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>Este nodo es demasiado antiguo para listar instancias. Actualícelo a la versión 0.5.0 o posterior.</translation>
    </message>
    <message>
        <source>No instance is registered. Start one with: %1</source>
        <extracomment>%1: a command.</extracomment>
        <translation>No hay instancias registradas. Inicie una con: %1</translation>
    </message>
    <message>
        <source>Hurry…</source>
        <extracomment>Button: gives a change to all instances at once, instead of one after the other.</extracomment>
        <translation>Acelerar…</translation>
    </message>
    <message>
        <source>See the Overview for more.</source>
        <extracomment>After the worst problem of an application. “Overview” is a page.</extracomment>
        <translation>Hay más información en Resumen.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln site(s) without a live instance: %1.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>
            <numerusform>%Ln sitio no tiene ninguna instancia activa: %1.</numerusform>
            <numerusform>%Ln sitios no tienen ninguna instancia activa: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Hide Difference</source>
        <extracomment>Button: shows or hides how two versions of a configuration differ.</extracomment>
        <translation>Ocultar diferencia</translation>
    </message>
    <message>
        <source>Show Difference</source>
        <translation>Mostrar diferencia</translation>
    </message>
    <message>
        <source>This version has failed on its canaries. If it is bad, the whole service will fail.</source>
        <translation>Esta versión ha fallado en sus instancias canary. Si es defectuosa, fallará todo el servicio.</translation>
    </message>
</context>
<context>
    <name>nesoi::JsonEditor</name>
    <message>
        <source>F&amp;ormat</source>
        <extracomment>Formats the JSON text with line breaks and indentation.</extracomment>
        <translation>Dar &amp;formato</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Deshacer</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Rehacer</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>Cor&amp;tar</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Copiar</translation>
    </message>
    <message>
        <source>P&amp;aste</source>
        <translation>&amp;Pegar</translation>
    </message>
    <message>
        <source>F&amp;ind…</source>
        <translation>&amp;Buscar…</translation>
    </message>
    <message>
        <source>Find &amp;Next</source>
        <translation>Buscar sig&amp;uiente</translation>
    </message>
    <message>
        <source>Find &amp;Previous</source>
        <translation>Buscar &amp;anterior</translation>
    </message>
    <message>
        <source>&amp;Go to Line…</source>
        <translation>&amp;Ir a la línea…</translation>
    </message>
    <message>
        <source>Go to &amp;Error</source>
        <extracomment>Goes to the error in the JSON text.</extracomment>
        <translation>Ir al &amp;error</translation>
    </message>
    <message>
        <source>Zoom In</source>
        <extracomment>Increases the font size.</extracomment>
        <translation>Acercar</translation>
    </message>
    <message>
        <source>Zoom Out</source>
        <translation>Alejar</translation>
    </message>
    <message>
        <source>Normal Size</source>
        <extracomment>Resets the font size.</extracomment>
        <translation>Tamaño normal</translation>
    </message>
    <message>
        <source>Errors in the text</source>
        <translation>Errores en el texto</translation>
    </message>
    <message>
        <source>Cursor position</source>
        <translation>Posición del cursor</translation>
    </message>
    <message>
        <source>JSON text</source>
        <translation>Texto JSON</translation>
    </message>
    <message>
        <source>%1:%2 %3</source>
        <extracomment>The position of an error (line and column) and its description: &quot;3:14 This bracket is never closed.&quot;</extracomment>
        <translation>%1:%2 %3</translation>
    </message>
    <message>
        <source>Go to Line</source>
        <translation>Ir a la línea</translation>
    </message>
    <message>
        <source>Line, from 1 to %1:</source>
        <translation>Línea, de 1 a %1:</translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <extracomment>The position of the text cursor.</extracomment>
        <translation>Línea %1, columna %2</translation>
    </message>
    <message>
        <source>Rep&amp;lace…</source>
        <translation>Reemp&amp;lazar…</translation>
    </message>
    <message>
        <source>&amp;Wrap Lines</source>
        <translation>A&amp;justar líneas</translation>
    </message>
    <message numerus="yes">
        <source>%1 (%Ln more error(s))</source>
        <extracomment>%1: the description of one error.</extracomment>
        <translation>
            <numerusform>%1 (%Ln error más)</numerusform>
            <numerusform>%1 (%Ln errores más)</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (Warnings: %2)</source>
        <extracomment>%1: the description of one warning. %2: the number of all.</extracomment>
        <translation>%1 (advertencias: %2)</translation>
    </message>
</context>
<context>
    <name>nesoi::LanguageMenu</name>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Idioma</translation>
    </message>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the language of the desktop.</extracomment>
        <translation>&amp;Seguir al sistema</translation>
    </message>
</context>
<context>
    <name>nesoi::ListPage</name>
    <message>
        <source>This cluster is open to everyone</source>
        <translation>Este clúster está abierto a todos</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything, without a token. To protect the cluster, start its nodes with a cluster key. Create the key with nesoid --new-cluster-key FILE.</source>
        <translation>Quien llegue a un nodo puede leerlo y modificarlo todo sin token. Para proteger el clúster, inicie sus nodos con una clave de clúster: nesoid --new-cluster-key FILE crea una.</translation>
    </message>
    <message>
        <source>The list cannot be shown</source>
        <translation>No se puede mostrar la lista</translation>
    </message>
    <message>
        <source>This page needs release 0.3.0. Upgrade the nodes.</source>
        <translation>Esta página requiere la versión 0.3.0. Actualice los nodos.</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>Sin acceso</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>Leyendo los recursos…</translation>
    </message>
</context>
<context>
    <name>nesoi::MainWindow</name>
    <message>
        <source>Nesoi Console</source>
        <extracomment>Name of the program, in the title of the window. Do not translate &quot;Nesoi&quot;.</extracomment>
        <translation>Consola de Nesoi</translation>
    </message>
    <message>
        <source>%1 can&apos;t be reached</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>No se alcanza %1</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>Conectando con %1…</translation>
    </message>
    <message>
        <source>About Nesoi</source>
        <translation>Acerca de Nesoi</translation>
    </message>
    <message>
        <source>Release %1, with Qt %2</source>
        <extracomment>%1 is this program&apos;s version, %2 that of the Qt library.</extracomment>
        <translation>Versión %1, con Qt %2</translation>
    </message>
    <message>
        <source>Shows and edits what a Nesoi cluster holds: applications and their configuration, services and their hosts, web-hooks. Nesoi is Greek for islands.</source>
        <translation>Muestra y edita lo que contiene un clúster de Nesoi: aplicaciones y su configuración, servicios y sus hosts, web-hooks. Nesoi significa islas en griego.</translation>
    </message>
    <message>
        <source>Free software under the Apache License 2.0.</source>
        <translation>Software libre con la licencia Apache 2.0.</translation>
    </message>
    <message>
        <source>&amp;Sign In…</source>
        <translation>Iniciar &amp;sesión…</translation>
    </message>
    <message>
        <source>&amp;Use HTTPS</source>
        <translation>&amp;Usar HTTPS</translation>
    </message>
    <message>
        <source>%1 needs a token</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 necesita un token</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberDetail</name>
    <message>
        <source>Release %1</source>
        <extracomment>Software version of a cluster member.</extracomment>
        <translation>Versión %1</translation>
    </message>
    <message>
        <source>priority %1</source>
        <extracomment>Priority of a cluster member in the election of the leader. %1 is a number.</extracomment>
        <translation>prioridad %1</translation>
    </message>
    <message numerus="yes">
        <source>started %n time(s)</source>
        <extracomment>How often a cluster member has been started.</extracomment>
        <translation>
            <numerusform>iniciado %n vez</numerusform>
            <numerusform>iniciado %n veces</numerusform>
        </translation>
    </message>
    <message>
        <source>id %1</source>
        <extracomment>Id of a cluster member. %1 is 16 hexadecimal digits.</extracomment>
        <translation>id %1</translation>
    </message>
    <message>
        <source>No node selected</source>
        <extracomment>Shown instead of the description of a cluster member.</extracomment>
        <translation>Ningún nodo seleccionado</translation>
    </message>
    <message>
        <source>Choose one on the map or in the table.</source>
        <translation>Elija uno en el mapa o en la tabla.</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberModel</name>
    <message>
        <source>%1 ms</source>
        <extracomment>A number of milliseconds.</extracomment>
        <translation>%1 ms</translation>
    </message>
    <message>
        <source>How far the node&apos;s clock is ahead of the clock of the node that the console is connected to.</source>
        <translation>Cuánto adelanta su reloj al del nodo con el que habla la consola.</translation>
    </message>
    <message>
        <source>Address</source>
        <extracomment>Title of a column: the address of a member of the cluster.</extracomment>
        <translation>Dirección</translation>
    </message>
    <message>
        <source>Role</source>
        <extracomment>Title of a column: whether a member is the leader or a voter, and whether the console is connected to it.</extracomment>
        <translation>Papel</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a member is alive.</extracomment>
        <translation>Estado</translation>
    </message>
    <message>
        <source>Clock</source>
        <extracomment>Title of a column: how far a member&apos;s clock is ahead.</extracomment>
        <translation>Reloj</translation>
    </message>
    <message>
        <source>Release</source>
        <extracomment>Title of a column: the version of a member&apos;s software.</extracomment>
        <translation>Versión</translation>
    </message>
    <message>
        <source>Lag</source>
        <extracomment>Title of a column: whether a member has all changes.</extracomment>
        <translation>Retraso</translation>
    </message>
    <message>
        <source>A node lags if it has not compared its data with another node for a minute.</source>
        <translation>Un nodo va con retraso si lleva un minuto sin comparar sus datos con otro.</translation>
    </message>
    <message>
        <source>Memory</source>
        <extracomment>Title of a column: how much memory a member uses.</extracomment>
        <translation>Memoria</translation>
    </message>
    <message>
        <source>unknown</source>
        <extracomment>Of the memory or the number of resources of a member.</extracomment>
        <translation>desconocido</translation>
    </message>
    <message>
        <source>Resources</source>
        <extracomment>Title of a column: how many resources a member stores.</extracomment>
        <translation>Recursos</translation>
    </message>
    <message>
        <source>Applications, schemas, web-hooks, hosts, and the marks of hosts that are out of service.</source>
        <translation>Aplicaciones, esquemas, web-hooks, hosts y las marcas de los hosts fuera de servicio.</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberTexts</name>
    <message>
        <source>alive</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>vivo</translation>
    </message>
    <message>
        <source>suspect</source>
        <extracomment>State of a member of the cluster: it has sent nothing for longer than usual</extracomment>
        <translation>sospechoso</translation>
    </message>
    <message>
        <source>dead</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>muerto</translation>
    </message>
    <message>
        <source>left</source>
        <extracomment>State of a member of the cluster: it has shut down and left the cluster</extracomment>
        <translation>se fue</translation>
    </message>
    <message>
        <source>leader</source>
        <extracomment>Mark of the leader of the cluster</extracomment>
        <translation>líder</translation>
    </message>
    <message>
        <source>connected here</source>
        <extracomment>Mark of the member to which this program is connected</extracomment>
        <translation>conectado aquí</translation>
    </message>
    <message numerus="yes">
        <source>%Ln second(s)</source>
        <translation>
            <numerusform>%Ln segundo</numerusform>
            <numerusform>%Ln segundos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln minute(s)</source>
        <translation>
            <numerusform>%Ln minuto</numerusform>
            <numerusform>%Ln minutos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln hour(s)</source>
        <translation>
            <numerusform>%Ln hora</numerusform>
            <numerusform>%Ln horas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <translation>
            <numerusform>%Ln día</numerusform>
            <numerusform>%Ln días</numerusform>
        </translation>
    </message>
    <message>
        <source>lags by %1 s</source>
        <extracomment>Of a member of the cluster: it may lack changes since then; %1 is a number of seconds. Must be as short as possible.</extracomment>
        <translation>retraso de %1 s</translation>
    </message>
    <message>
        <source>lag unknown</source>
        <extracomment>Of a member of the cluster: it is not known whether it has all changes. Must be as short as possible.</extracomment>
        <translation>retraso desconocido</translation>
    </message>
    <message>
        <source>up to date</source>
        <extracomment>Of a member of the cluster: it has all changes. Must be as short as possible.</extracomment>
        <translation>al día</translation>
    </message>
    <message>
        <source>voter</source>
        <extracomment>Mark of a node that counts towards the majority</extracomment>
        <translation>votante</translation>
    </message>
    <message>
        <source>outgoing voter</source>
        <extracomment>Mark of a node that counts towards the majority until the change of the voters is complete</extracomment>
        <translation>votante saliente</translation>
    </message>
    <message>
        <source>The last change of the voters is not complete. Keep the former voters running.</source>
        <translation>El último cambio de nodos votantes no ha terminado. Mantenga en marcha los votantes anteriores.</translation>
    </message>
    <message>
        <source>No voters are declared, so all nodes that have not left count towards the majority.</source>
        <translation>No hay nodos votantes declarados, así que todos los nodos que no se han ido cuentan para la mayoría.</translation>
    </message>
    <message>
        <source>Live voters: %L1 of %L2. A majority needs %L3.</source>
        <extracomment>%1 to %3 are numbers of nodes.</extracomment>
        <translation>Votantes activos: %L1 de %L2. La mayoría requiere %L3.</translation>
    </message>
    <message>
        <source>in a minority</source>
        <extracomment>State of a member of the cluster: it reaches no majority of the members</extracomment>
        <translation>en minoría</translation>
    </message>
    <message>
        <source>running, but cut off</source>
        <extracomment>State of a member of the cluster: it responds to the console, but reaches no majority of the members</extracomment>
        <translation>en marcha, pero aislado</translation>
    </message>
    <message>
        <source>running, but out of reach</source>
        <extracomment>State of a member of the cluster: it responds to the console, but not to the connected node</extracomment>
        <translation>en marcha, pero inalcanzable</translation>
    </message>
</context>
<context>
    <name>nesoi::MembersPage</name>
    <message>
        <source>Copied %1.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Se copió %1.</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodos</translation>
    </message>
    <message>
        <source>Cluster “%1”, as %2 sees it</source>
        <translation>Clúster «%1», visto desde %2</translation>
    </message>
    <message>
        <source>Connect to this &amp;Node</source>
        <extracomment>Connects the console to the selected node of the cluster.</extracomment>
        <translation>Conectar con este &amp;nodo</translation>
    </message>
    <message>
        <source>Copy A&amp;ddress</source>
        <translation>Copi&amp;ar la dirección</translation>
    </message>
    <message>
        <source>&amp;Remove from Cluster…</source>
        <translation>&amp;Quitar del clúster…</translation>
    </message>
    <message>
        <source>Co&amp;mpare With This Node</source>
        <extracomment>Compares the data of the selected node with that of the node to which the console is connected.</extracomment>
        <translation>Co&amp;mparar con este nodo</translation>
    </message>
    <message>
        <source>Only an administrator with a writable connection can hand over the vote.</source>
        <translation>Solo un administrador con una conexión de escritura puede transferir el voto.</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote…</source>
        <translation>&amp;Transferir el voto…</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeDialog</name>
    <message>
        <source>Merge</source>
        <translation>Combinar</translation>
    </message>
    <message>
        <source>%1 was changed elsewhere</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 se cambió en otro lugar</translation>
    </message>
    <message>
        <source>The file of %1 was changed elsewhere</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>El archivo de %1 se cambió en otro lugar</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Mostrar secretos</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>¿Descartar lo que ha introducido?</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeView</name>
    <message>
        <source>Take &amp;Mine</source>
        <extracomment>Resolves a conflict between the changes of two users.</extracomment>
        <translation>Tomar lo &amp;mío</translation>
    </message>
    <message>
        <source>Take &amp;Theirs</source>
        <translation>Tomar lo &amp;suyo</translation>
    </message>
    <message>
        <source>Take &amp;Both</source>
        <translation>Tomar &amp;ambos</translation>
    </message>
    <message>
        <source>&amp;Next Conflict</source>
        <translation>Conflicto s&amp;iguiente</translation>
    </message>
    <message>
        <source>&amp;Previous Conflict</source>
        <translation>Conflicto an&amp;terior</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>&amp;Cancelar</translation>
    </message>
    <message>
        <source>Mine: what I wrote</source>
        <extracomment>Title of the text that the user has written.</extracomment>
        <translation>Lo mío: lo que escribí</translation>
    </message>
    <message>
        <source>Base: what both started from</source>
        <extracomment>Title of the text that two users have changed.</extracomment>
        <translation>Base: el punto de partida de ambos</translation>
    </message>
    <message>
        <source>Theirs: what is stored now</source>
        <extracomment>Title of the text that another user has written meanwhile.</extracomment>
        <translation>Lo suyo: lo que está guardado ahora</translation>
    </message>
    <message>
        <source>Result</source>
        <extracomment>Title of the text that combines the changes of two users.</extracomment>
        <translation>Resultado</translation>
    </message>
    <message>
        <source>Conflict %1: take mine, theirs or both, or write the result here.</source>
        <translation>Conflicto %1: tome lo mío, lo suyo o ambos, o escriba aquí lo que debe quedar.</translation>
    </message>
    <message numerus="yes">
        <source>%n conflict(s) left</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>Queda %n conflicto</numerusform>
            <numerusform>Quedan %n conflictos</numerusform>
        </translation>
    </message>
    <message>
        <source>No conflict is left</source>
        <translation>No queda ningún conflicto</translation>
    </message>
    <message numerus="yes">
        <source>%n other change(s) merged automatically</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>%n cambio más combinado automáticamente</numerusform>
            <numerusform>%n cambios más combinados automáticamente</numerusform>
        </translation>
    </message>
    <message>
        <source>Conflict %1 of %2</source>
        <extracomment>The selected conflict: &quot;Conflict 2 of 5&quot;.</extracomment>
        <translation>Conflicto %1 de %2</translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <extracomment>Button: ends the merging. The user then reviews the result.</extracomment>
        <translation>C&amp;ontinuar</translation>
    </message>
</context>
<context>
    <name>nesoi::NameField</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>«%1» ya existe. Elija otro nombre.</translation>
    </message>
    <message>
        <source>A name can have at most 128 characters.</source>
        <translation>Un nombre tiene como máximo 128 caracteres.</translation>
    </message>
    <message>
        <source>“%1” is a reserved name. Choose another one.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>«%1» es un nombre reservado. Elija otro.</translation>
    </message>
    <message>
        <source>A name can contain only the letters A to Z and a to z, digits, “.”, “_” and “-”, and must not be “.” or “..”.</source>
        <translation>Un nombre consta de las letras A a Z y a a z, dígitos, «.», «_» y «-», y no puede ser «.» ni «..».</translation>
    </message>
</context>
<context>
    <name>nesoi::OfflineNotice</name>
    <message>
        <source>Retry now</source>
        <extracomment>Button: tries to connect now, without waiting for the next attempt.</extracomment>
        <translation>Reintentar ahora</translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n second(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Último estado conocido, de hace %n segundo. Reconectando…</numerusform>
            <numerusform>Último estado conocido, de hace %n segundos. Reconectando…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n minute(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Último estado conocido, de hace %n minuto. Reconectando…</numerusform>
            <numerusform>Último estado conocido, de hace %n minutos. Reconectando…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n hour(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Último estado conocido, de hace %n hora. Reconectando…</numerusform>
            <numerusform>Último estado conocido, de hace %n horas. Reconectando…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n day(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Último estado conocido, de hace %n día. Reconectando…</numerusform>
            <numerusform>Último estado conocido, de hace %n días. Reconectando…</numerusform>
        </translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>Iniciar sesión…</translation>
    </message>
    <message>
        <source>This is the last known state. Sign in to continue. Your unsent changes are kept.</source>
        <translation>Este es el último estado conocido. Inicie sesión para continuar. Sus cambios sin enviar se conservan.</translation>
    </message>
</context>
<context>
    <name>nesoi::OpenIdLogin</name>
    <message>
        <source>The provider must use HTTPS, but “%1” does not.</source>
        <translation>El proveedor debe usar HTTPS, pero «%1» no lo usa.</translation>
    </message>
    <message>
        <source>Cannot read a PEM certificate from %1.</source>
        <translation>No se puede leer un certificado PEM de %1.</translation>
    </message>
    <message>
        <source>The provider has refused the request: %1</source>
        <translation>El proveedor ha rechazado la solicitud: %1</translation>
    </message>
    <message>
        <source>The response (HTTP status %1) is not that of an OpenID provider. Check the issuer.</source>
        <translation>La respuesta (estado HTTP %1) no es la de un proveedor OpenID. Compruebe el emisor.</translation>
    </message>
    <message>
        <source>The provider calls itself “%1”. If you trust it, enter that as the issuer.</source>
        <translation>El proveedor se identifica como «%1». Si confía en él, introdúzcalo como emisor.</translation>
    </message>
    <message>
        <source>The provider does not offer the device flow. Ask its administrator to enable it.</source>
        <translation>El proveedor no ofrece el flujo de dispositivo. Pida a su administrador que lo active.</translation>
    </message>
    <message>
        <source>The provider has sent no code, or no page with HTTPS on which to enter it.</source>
        <translation>El proveedor no ha enviado un código o una página HTTPS donde introducirlo.</translation>
    </message>
    <message>
        <source>The code has expired. Sign in again.</source>
        <translation>El código ha caducado. Inicie sesión de nuevo.</translation>
    </message>
    <message>
        <source>The provider has sent no ID token. The scopes must include “openid”.</source>
        <translation>El proveedor no ha enviado un token de ID. Los ámbitos deben incluir «openid».</translation>
    </message>
    <message>
        <source>The provider does not renew ID tokens.</source>
        <translation>El proveedor no renueva los tokens de ID.</translation>
    </message>
</context>
<context>
    <name>nesoi::OverviewPage</name>
    <message>
        <source>Overview</source>
        <extracomment>Title of the page that summarizes the state of the cluster.</extracomment>
        <translation>Resumen</translation>
    </message>
    <message>
        <source>Cluster “%1”, through %2</source>
        <extracomment>%1 is the name of a cluster, %2 the address of the node to which the console is connected.</extracomment>
        <translation>Clúster «%1», a través de %2</translation>
    </message>
    <message>
        <source>Recent changes</source>
        <translation>Cambios recientes</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>%Ln aplicación</numerusform>
            <numerusform>%Ln aplicaciones</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>%Ln servicio</numerusform>
            <numerusform>%Ln servicios</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln host</numerusform>
            <numerusform>%Ln hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster needs a valid token. Sign in.</source>
        <translation>El clúster necesita un token válido. Inicie sesión.</translation>
    </message>
    <message>
        <source>Cannot reach any node. The console keeps trying.</source>
        <translation>No se puede conectar con ningún nodo. La consola sigue intentándolo.</translation>
    </message>
    <message>
        <source>Problems and rollouts</source>
        <translation>Problemas y despliegues</translation>
    </message>
    <message>
        <source>Your token cannot see whether other tokens expire.</source>
        <translation>Su token no puede ver si caducan otros tokens.</translation>
    </message>
    <message>
        <source>Upgrade all nodes to release 0.4.0 or later.</source>
        <translation>Actualice todos los nodos a la versión 0.4.0 o posterior.</translation>
    </message>
    <message>
        <source>The warning could not be acknowledged</source>
        <translation>No se pudo confirmar la advertencia</translation>
    </message>
    <message>
        <source>It is not known whether the warning was acknowledged</source>
        <translation>No se sabe si se confirmó la advertencia</translation>
    </message>
    <message>
        <source>no site</source>
        <translation>sin sitio</translation>
    </message>
    <message>
        <source>others</source>
        <extracomment>Stands for the remaining sites of an application.</extracomment>
        <translation>otros</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>%L1 de %Ln instancia sana</numerusform>
            <numerusform>%L1 de %Ln instancias sanas</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodos</translation>
    </message>
    <message>
        <source>Running applications</source>
        <translation>Aplicaciones en ejecución</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>Estado y versión en ejecución desconocidos</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>Este nodo es demasiado antiguo para listar instancias. Actualícelo a la versión 0.5.0 o posterior.</translation>
    </message>
    <message>
        <source>No application has instances. They appear here when you start them with “nesoi run --srv”.</source>
        <translation>Ninguna aplicación tiene instancias. Aparecen aquí cuando las inicia con «nesoi run --srv».</translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>Ninguna instancia está en servicio</translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1, que se sepa</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchBar</name>
    <message>
        <source>All instances</source>
        <translation>Todas las instancias</translation>
    </message>
    <message>
        <source>Show for</source>
        <extracomment>Before a list with &quot;All instances&quot;, labels and instances. It chooses whose configuration file is shown.</extracomment>
        <translation>Ver para</translation>
    </message>
    <message>
        <source>A patch keeps only your values, not your comments, order or layout.</source>
        <translation>Un parche solo conserva sus valores, no sus comentarios, orden ni disposición.</translation>
    </message>
    <message>
        <source>This instance gets this file. To edit it, choose a label or all instances.</source>
        <translation>Esta instancia recibe este archivo. Para editarlo, elija una etiqueta o todas las instancias.</translation>
    </message>
    <message>
        <source>Values that you change here become the patch for “%1”.</source>
        <extracomment>%1: a label of instances, or the name of a host.</extracomment>
        <translation>Los valores que cambie aquí formarán el parche para «%1».</translation>
    </message>
    <message>
        <source>Patches override the marked lines.</source>
        <translation>Los parches sobrescriben las líneas marcadas.</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchEdit</name>
    <message>
        <source>The file has a syntax error.</source>
        <translation>El archivo tiene un error de sintaxis.</translation>
    </message>
    <message>
        <source>A patch needs a file with keys at its top level.</source>
        <translation>Un parche requiere un archivo con claves en su nivel superior.</translation>
    </message>
    <message>
        <source>A patch cannot hold this change of “%1”. It cannot set null, and changes only the first document of a file. Make the change for all instances.</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. Do not translate &quot;null&quot;.</extracomment>
        <translation>Un parche no puede contener este cambio de «%1». No puede asignar null y solo cambia el primer documento de un archivo. Haga el cambio para todas las instancias.</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanDialog</name>
    <message>
        <source>Undo…</source>
        <translation>Deshacer…</translation>
    </message>
    <message>
        <source>Redo…</source>
        <translation>Rehacer…</translation>
    </message>
    <message numerus="yes">
        <source>Redo %Ln change(s)</source>
        <translation>
            <numerusform>Rehacer %Ln cambio</numerusform>
            <numerusform>Rehacer %Ln cambios</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) redone</source>
        <translation>
            <numerusform>%Ln cambio rehecho</numerusform>
            <numerusform>%Ln cambios rehechos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) came back and were kept</source>
        <translation>
            <numerusform>%Ln host volvió y se conservó</numerusform>
            <numerusform>%Ln hosts volvieron y se conservaron</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed</source>
        <translation>
            <numerusform>Se cambió %Ln recurso</numerusform>
            <numerusform>Se cambiaron %Ln recursos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln other(s) could not be changed.</source>
        <translation>
            <numerusform>No se pudo cambiar %Ln más.</numerusform>
            <numerusform>No se pudieron cambiar %Ln más.</numerusform>
        </translation>
    </message>
    <message>
        <source>Resources</source>
        <translation>Recursos</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Titles of two texts: the stored one, and the one after a change is sent.</extracomment>
        <translation>Ahora</translation>
    </message>
    <message>
        <source>After sending</source>
        <translation>Tras el envío</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Motivo</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>Motivo, para el historial (opcional)</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progreso</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>Leyendo los recursos…</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Enviando…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed. The others are in the list.</source>
        <translation>
            <numerusform>Se cambió %Ln recurso. Los demás están en la lista.</numerusform>
            <numerusform>Se cambiaron %Ln recursos. Los demás están en la lista.</numerusform>
        </translation>
    </message>
    <message>
        <source>The operation failed.</source>
        <translation>No ha funcionado.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) will be changed on %1.</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>Se cambiará %Ln recurso en %1.</numerusform>
            <numerusform>Se cambiarán %Ln recursos en %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln cannot be changed: the list says why.</source>
        <translation>
            <numerusform>%Ln no se puede cambiar: la lista indica por qué.</numerusform>
            <numerusform>%Ln no se pueden cambiar: la lista indica por qué.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln need(s) no change.</source>
        <translation>
            <numerusform>%Ln no necesita cambios.</numerusform>
            <numerusform>%Ln no necesitan cambios.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>In %Ln resource(s), changes are left out. Secrets and “for” are sent only if you choose them.</source>
        <translation>
            <numerusform>En %Ln recurso se omiten cambios. Los secretos y «for» solo se envían si los elige.</numerusform>
            <numerusform>En %Ln recursos se omiten cambios. Los secretos y «for» solo se envían si los elige.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Send</source>
        <extracomment>Button: sends the displayed changes to the node.</extracomment>
        <translation>&amp;Enviar</translation>
    </message>
    <message>
        <source>&amp;Review Again</source>
        <extracomment>Button: reads the resources again that could not be changed, and shows the differences.</extracomment>
        <translation>&amp;Revisar de nuevo</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Cerrar</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <extracomment>Button: stops sending changes. Resources that were not changed yet stay as they are.</extracomment>
        <translation>&amp;Detener</translation>
    </message>
    <message>
        <source>The node has accepted the change with warnings</source>
        <translation>El nodo ha aceptado el cambio con advertencias</translation>
    </message>
    <message>
        <source>%1 will not be changed on %2.</source>
        <extracomment>Here and in the next texts, %1 is the path of a resource, and %2 the name of a cluster.</extracomment>
        <translation>%1 no se cambiará en %2.</translation>
    </message>
    <message>
        <source>%1 will be put back in service on %2.</source>
        <translation>%1 volverá a ponerse en servicio en %2.</translation>
    </message>
    <message>
        <source>%1 will be taken out of service on %2.</source>
        <translation>%1 se retirará del servicio en %2.</translation>
    </message>
    <message>
        <source>%1 will be deleted on %2.</source>
        <translation>%1 se eliminará en %2.</translation>
    </message>
    <message>
        <source>%1 will be created on %2.</source>
        <translation>%1 se creará en %2.</translation>
    </message>
    <message>
        <source>%1 will be changed on %2.</source>
        <translation>%1 se cambiará en %2.</translation>
    </message>
    <message>
        <source>The operation on %1 failed.</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>La operación en %1 ha fallado.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be deleted.</source>
        <translation>
            <numerusform>%Ln de ellos se eliminará.</numerusform>
            <numerusform>%Ln de ellos se eliminarán.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>&amp;Eliminar</translation>
    </message>
    <message>
        <source>&amp;Send and Delete</source>
        <translation>&amp;Enviar y eliminar</translation>
    </message>
    <message>
        <source>%1 will be changed by a rollout on %2.</source>
        <translation>%1 se cambiará en %2 mediante un despliegue.</translation>
    </message>
    <message>
        <source>The change takes effect at once, without a rollout or approvals. The history marks it as an emergency.</source>
        <translation>El cambio surte efecto de inmediato, sin despliegue ni aprobaciones. El historial lo marca como emergencia.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be rolled out.</source>
        <translation>
            <numerusform>%Ln de ellos se desplegará.</numerusform>
            <numerusform>%Ln de ellos se desplegarán.</numerusform>
        </translation>
    </message>
    <message>
        <source>Reason (required)</source>
        <translation>Motivo (obligatorio)</translation>
    </message>
    <message>
        <source>Start Rollout</source>
        <translation>Iniciar despliegue</translation>
    </message>
    <message>
        <source>A change of %1 will be proposed on %2.</source>
        <translation>Se propondrá un cambio de %1 en %2.</translation>
    </message>
    <message>
        <source>Propose</source>
        <extracomment>Button: asks other people to approve a change.</extracomment>
        <translation>Proponer</translation>
    </message>
    <message>
        <source>The rollout skips the approvals, the metric and the minimum bake time. The history marks it as an emergency.</source>
        <translation>El despliegue omite las aprobaciones, la métrica y la observación mínima. El historial lo marca como emergencia.</translation>
    </message>
    <message>
        <source>Propose a change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Proponer un cambio de %1</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanEffects</name>
    <message numerus="yes">
        <source>…and %Ln more</source>
        <extracomment>Ends a list that does not show all entries.</extracomment>
        <translation>
            <numerusform>…y %Ln más</numerusform>
            <numerusform>…y %Ln más</numerusform>
        </translation>
    </message>
    <message>
        <source>Your token does not have permission to read all hosts, so this review may miss instances.</source>
        <translation>Su token no permite leer todos los hosts, así que pueden faltar instancias en esta revisión.</translation>
    </message>
    <message>
        <source>The hosts are still being read, so this review may miss instances.</source>
        <translation>Todavía se están leyendo los hosts, así que pueden faltar instancias en esta revisión.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) affected: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>%Ln instancia en ejecución afectada: %1</numerusform>
            <numerusform>%Ln instancias en ejecución afectadas: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) use an application that will no longer exist: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>%Ln instancia en ejecución usa una aplicación que dejará de existir: %1</numerusform>
            <numerusform>%Ln instancias en ejecución usan una aplicación que dejará de existir: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>No registered instance is affected. Only instances that run with --srv are registered.</source>
        <translation>Ninguna instancia registrada se ve afectada. Solo se registran las instancias que se ejecutan con --srv.</translation>
    </message>
    <message>
        <source>everything</source>
        <extracomment>In parentheses after the name of a patch: it replaces the whole configuration.</extracomment>
        <translation>todo</translation>
    </message>
    <message>
        <source>Patches for %1: %2</source>
        <extracomment>%1: names of hosts. %2: names of patches in the member “for”, each with the keys that it sets.</extracomment>
        <translation>Parches para %1: %2</translation>
    </message>
    <message>
        <source>“for” has no effect, because it is not an object.</source>
        <translation>«for» no tiene efecto, porque no es un objeto.</translation>
    </message>
    <message>
        <source>The patch “%1” replaces the whole configuration. Only an object can change single keys of an object.</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>El parche «%1» reemplaza toda la configuración. Solo un objeto puede cambiar claves sueltas de un objeto.</translation>
    </message>
    <message>
        <source>The patch “%1” adds a key “config”. Write its keys without “config” around them.</source>
        <extracomment>Do not translate “config”.</extracomment>
        <translation>El parche «%1» añade una clave «config». Escriba sus claves sin envolverlas en «config».</translation>
    </message>
    <message>
        <source>No running instance has the name or the label “%1”.</source>
        <translation>Ninguna instancia en ejecución tiene el nombre o la etiqueta «%1».</translation>
    </message>
    <message>
        <source>The current secret of the web-hook will be lost. Undo cannot restore it.</source>
        <translation>El secreto actual del web-hook se pierde. No se recupera al deshacer.</translation>
    </message>
    <message>
        <source>“nesoi run” writes this host, so its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>«nesoi run» escribe este host, así que su próximo latido revertirá el cambio.</translation>
    </message>
    <message>
        <source>If “nesoi run” or another program writes this host, its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>Si «nesoi run» u otro programa escribe este host, su próximo latido revertirá el cambio.</translation>
    </message>
    <message>
        <source>This ends the rollout that is running or waiting for this application.</source>
        <translation>Esto pone fin al despliegue en curso o en espera de esta aplicación.</translation>
    </message>
    <message>
        <source>No instance in service gets a different configuration.</source>
        <translation>Ninguna instancia en servicio recibe una configuración distinta.</translation>
    </message>
    <message>
        <source>The configuration changes only for: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>La configuración solo cambia para: %1</translation>
    </message>
    <message>
        <source>Affected, but not in service: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Afectadas, pero no en servicio: %1</translation>
    </message>
    <message>
        <source>This replaces the proposal that is waiting. Its approvals no longer count.</source>
        <translation>Esto sustituye la propuesta pendiente. Sus aprobaciones dejan de contar.</translation>
    </message>
    <message>
        <source>Unhealthy instances get this change once it is stored. They cannot try it in a rollout.</source>
        <translation>Las instancias con fallos reciben este cambio cuando se guarda. No pueden probarlo en un despliegue.</translation>
    </message>
    <message>
        <source>This change builds on a version that instances have refused. Unless it fixes the cause, it will fail too. The tab “Instances” leads back to the version that works.</source>
        <translation>Este cambio se basa en una versión que algunas instancias han rechazado. Si no corrige la causa, también fallará. La pestaña «Instancias» permite volver a la versión que funciona.</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanModel</name>
    <message>
        <source>left out</source>
        <extracomment>What a plan does to a resource: nothing, because the user has not chosen it.</extracomment>
        <translation>omitido</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes</source>
        <extracomment>How many of the changes of a resource the user has chosen.</extracomment>
        <translation>%L1 de %L2 cambios</translation>
    </message>
    <message>
        <source>delete</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>eliminar</translation>
    </message>
    <message>
        <source>create</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>crear</translation>
    </message>
    <message>
        <source>change</source>
        <translation>cambio</translation>
    </message>
    <message>
        <source>put back</source>
        <extracomment>What a plan does to a host: it is in service afterwards, or out of service.</extracomment>
        <translation>en servicio</translation>
    </message>
    <message>
        <source>take out</source>
        <translation>fuera de servicio</translation>
    </message>
    <message>
        <source>roll out</source>
        <extracomment>What a plan does to an application.</extracomment>
        <translation>desplegar</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRollout</name>
    <message>
        <source>The policy “%1” allows this only in an emergency.</source>
        <translation>La política «%1» solo lo permite en una emergencia.</translation>
    </message>
    <message>
        <source>A rollout changes only the configuration. Leave out the changes to %1, or send them without a rollout.</source>
        <extracomment>%1: names of fields of a JSON document.</extracomment>
        <translation>Un despliegue solo cambia la configuración. Omita los cambios de %1 o envíelos sin despliegue.</translation>
    </message>
    <message>
        <source>No running instance can try the change. Start one, or allow an untested change.</source>
        <translation>Ninguna instancia en ejecución puede probar el cambio. Inicie una o permita un cambio sin probar.</translation>
    </message>
    <message>
        <source>The policy “%1” requires a rollout.</source>
        <translation>La política «%1» exige un despliegue.</translation>
    </message>
    <message numerus="yes">
        <source>The policy “%1” requires a rollout, which starts after %Ln approval(s).</source>
        <translation>
            <numerusform>La política «%1» exige un despliegue, que se inicia tras %Ln aprobación.</numerusform>
            <numerusform>La política «%1» exige un despliegue, que se inicia tras %Ln aprobaciones.</numerusform>
        </translation>
    </message>
    <message>
        <source>A rollout distributes a file, so the configuration will be stored as a JSON file.</source>
        <translation>Un despliegue lleva un archivo, así que la configuración se guardará como archivo JSON.</translation>
    </message>
    <message>
        <source>Rollout started: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>Despliegue iniciado: %1</translation>
    </message>
    <message>
        <source>Rollout proposed, but not started yet: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>Despliegue propuesto, pero aún no iniciado: %1</translation>
    </message>
    <message>
        <source>Your token may not bypass the policy “%1”. Ask an administrator.</source>
        <translation>Su token no puede omitir la política «%1». Consulte a un administrador.</translation>
    </message>
    <message>
        <source>Another rollout of this application is running. Wait for its end, or abort it.</source>
        <translation>Hay otro despliegue de esta aplicación en curso. Espere a que termine o cancélelo.</translation>
    </message>
    <message>
        <source>The proposal of another user is waiting. It must be approved or rejected first.</source>
        <translation>Hay una propuesta pendiente de otro usuario. Antes debe aprobarse o denegarse.</translation>
    </message>
    <message>
        <source>The policy “%1” forbids untested changes. Start an instance that can try the change.</source>
        <translation>La política «%1» prohíbe los cambios sin probar. Inicie una instancia que pueda probar el cambio.</translation>
    </message>
    <message>
        <source>A restart budget applies, so the instances will take turns. To give them the change at once, tick “Emergency”.</source>
        <translation>Se aplica un límite de reinicios, así que las instancias se turnarán. Para que reciban el cambio de inmediato, marque «Emergencia».</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRun</name>
    <message>
        <source>This connection is read-only.</source>
        <translation>Esta conexión es de solo lectura.</translation>
    </message>
    <message>
        <source>Your token has no write permission on this resource.</source>
        <translation>Su token no tiene permiso de escritura en este recurso.</translation>
    </message>
    <message>
        <source>Another user has just changed this resource.</source>
        <translation>Alguien acaba de modificar este recurso.</translation>
    </message>
    <message>
        <source>It is not known whether this resource was changed. Review it again.</source>
        <translation>No se sabe si se cambió este recurso: revíselo de nuevo.</translation>
    </message>
    <message>
        <source>The web-hook loses its secret, because nodes never show it. Enter it again afterwards.</source>
        <translation>El web-hook pierde su secreto, porque los nodos nunca lo muestran. Vuelva a introducirlo después.</translation>
    </message>
    <message>
        <source>Its earlier content is no longer known.</source>
        <translation>Ya no se conoce su contenido anterior.</translation>
    </message>
    <message>
        <source>Line %L1: %2</source>
        <extracomment>%1: the number of a line. %2: a warning about it.</extracomment>
        <translation>Línea %L1: %2</translation>
    </message>
    <message>
        <source>The response with the secret was lost. Rotate the token to get a new one.</source>
        <translation>Se perdió la respuesta con el secreto. Rote el token para obtener uno nuevo.</translation>
    </message>
    <message>
        <source>The resource has changed since your first attempt, and may already contain your change. Check the difference, so that you do not make the change twice.</source>
        <translation>El recurso ha cambiado desde su primer intento y puede que ya contenga su cambio. Revise la diferencia para no hacer el cambio dos veces.</translation>
    </message>
</context>
<context>
    <name>nesoi::Planners</name>
    <message>
        <source>The token gets a new secret, which is shown only once.</source>
        <translation>El token recibe un secreto nuevo, que solo se muestra una vez.</translation>
    </message>
    <message>
        <source>If the web-hook had a secret, it is restored without the secret. Enter the secret again afterwards.</source>
        <translation>Si el web-hook tenía un secreto, vuelve sin él. Vuelva a introducirlo después.</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>Este recurso ha cambiado entretanto.</translation>
    </message>
    <message>
        <source>Its earlier content is not known.</source>
        <translation>No se conoce su contenido anterior.</translation>
    </message>
    <message>
        <source>Delete the application %1?</source>
        <translation>¿Eliminar la aplicación %1?</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln application(s)?</source>
        <translation>
            <numerusform>¿Eliminar %Ln aplicación?</numerusform>
            <numerusform>¿Eliminar %Ln aplicaciones?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the host %1 of %2?</source>
        <extracomment>%1: name of a host, %2: name of a service.</extracomment>
        <translation>¿Eliminar el host %1 de %2?</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln host(s)?</source>
        <translation>
            <numerusform>¿Eliminar %Ln host?</numerusform>
            <numerusform>¿Eliminar %Ln hosts?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the token %1?</source>
        <translation>¿Eliminar el token %1?</translation>
    </message>
    <message>
        <source>Delete the schema of %1?</source>
        <translation>¿Eliminar el esquema de %1?</translation>
    </message>
    <message>
        <source>Remove the web-hook %1?</source>
        <translation>¿Quitar el web-hook %1?</translation>
    </message>
    <message numerus="yes">
        <source>Remove %Ln web-hook(s)?</source>
        <translation>
            <numerusform>¿Quitar %Ln web-hook?</numerusform>
            <numerusform>¿Quitar %Ln web-hooks?</numerusform>
        </translation>
    </message>
    <message>
        <source>The service %1 has no other hosts, so it will disappear as well.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>El servicio %1 no tiene otros hosts, así que también desaparece.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) have no other hosts, so they will disappear as well.</source>
        <translation>
            <numerusform>%Ln servicio no tiene otros hosts, así que también desaparece.</numerusform>
            <numerusform>%Ln servicios no tienen otros hosts, así que también desaparecen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Hosts that come back before they are deleted are kept.</source>
        <translation>Los hosts que vuelvan antes de ser eliminados se conservan.</translation>
    </message>
    <message>
        <source>Clients no longer find it. If it is still running, it may register itself again.</source>
        <translation>Los clientes dejarán de encontrarlo. Si sigue en marcha, puede volver a registrarse.</translation>
    </message>
    <message>
        <source>Clients no longer find them. Those that are still running may register themselves again.</source>
        <translation>Los clientes dejarán de encontrarlos. Los que sigan en marcha pueden volver a registrarse.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) stay, and are notified of the deletion.</source>
        <translation>
            <numerusform>%Ln web-hook se conserva y recibe una notificación de la eliminación.</numerusform>
            <numerusform>%Ln web-hooks se conservan y reciben una notificación de la eliminación.</numerusform>
        </translation>
    </message>
    <message>
        <source>Its users lose access at once. A new token with the same name gets a different secret.</source>
        <translation>Quien lo use pierde el acceso de inmediato. Un nuevo token con este nombre tendrá otro secreto.</translation>
    </message>
    <message>
        <source>Its receiver will no longer be notified.</source>
        <translation>Su receptor dejará de recibir avisos.</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>Se ha eliminado.</translation>
    </message>
    <message>
        <source>This web-hook has a secret, which nodes never show. Create the new web-hook yourself, and enter the secret there.</source>
        <translation>Este web-hook tiene un secreto, que los nodos no muestran: cree el nuevo con su secreto.</translation>
    </message>
    <message>
        <source>The resource was changed after it was copied, so both the original and the copy exist.</source>
        <translation>El recurso se cambió después de copiarse, así que ahora existen ambos.</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 ya existe.</translation>
    </message>
    <message numerus="yes">
        <source>Undo %Ln change(s)</source>
        <translation>
            <numerusform>Deshacer %Ln cambio</numerusform>
            <numerusform>Deshacer %Ln cambios</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) undone</source>
        <translation>
            <numerusform>%Ln cambio deshecho</numerusform>
            <numerusform>%Ln cambios deshechos</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Restaurar %1</translation>
    </message>
    <message>
        <source>%1 was restored</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 se ha restaurado</translation>
    </message>
    <message>
        <source>Save %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Guardar %1</translation>
    </message>
    <message>
        <source>%1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 se guardó</translation>
    </message>
    <message>
        <source>%1 was deleted</source>
        <extracomment>%1: name of a resource.</extracomment>
        <translation>Se eliminó %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) deleted</source>
        <extracomment>Number of applications, hosts or web-hooks.</extracomment>
        <translation>
            <numerusform>Se eliminó %Ln</numerusform>
            <numerusform>Se eliminaron %Ln</numerusform>
        </translation>
    </message>
    <message>
        <source>The host has come back, so it is kept.</source>
        <translation>Ha vuelto y se conserva.</translation>
    </message>
    <message>
        <source>Rename %1 to %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>Renombrar %1 como %2</translation>
    </message>
    <message>
        <source>&amp;Rename</source>
        <extracomment>Button: changes the name of the resource.</extracomment>
        <translation>&amp;Renombrar</translation>
    </message>
    <message>
        <source>Web-hooks, token rules and the history stay with the old name.</source>
        <translation>Los web-hooks, las reglas de los tokens y el historial se quedan con el nombre anterior.</translation>
    </message>
    <message>
        <source>%1 is now called %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>%1 se llama ahora %2</translation>
    </message>
    <message numerus="yes">
        <source>Take %Ln host(s) out of service</source>
        <translation>
            <numerusform>Retirar %Ln host del servicio</numerusform>
            <numerusform>Retirar %Ln hosts del servicio</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Put %Ln host(s) back in service</source>
        <translation>
            <numerusform>Volver a poner %Ln host en servicio</numerusform>
            <numerusform>Volver a poner %Ln hosts en servicio</numerusform>
        </translation>
    </message>
    <message>
        <source>Clients do not find a host that is out of service, even if it sends heartbeats or restarts.</source>
        <translation>Los clientes ya no encuentran un host así, aunque envíe latidos o se reinicie.</translation>
    </message>
    <message>
        <source>&amp;Take Out of Service</source>
        <translation>&amp;Retirar del servicio</translation>
    </message>
    <message>
        <source>&amp;Put Back in Service</source>
        <translation>&amp;Volver a poner en servicio</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) taken out of service</source>
        <translation>
            <numerusform>%Ln host retirado del servicio</numerusform>
            <numerusform>%Ln hosts retirados del servicio</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) put back in service</source>
        <translation>
            <numerusform>%Ln host puesto de nuevo en servicio</numerusform>
            <numerusform>%Ln hosts puestos de nuevo en servicio</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the policy %1?</source>
        <translation>¿Eliminar la política %1?</translation>
    </message>
    <message>
        <source>This also undoes later changes. Clear the boxes of those that should stay.</source>
        <translation>Esto también deshace cambios posteriores. Desmarque los que deban quedarse.</translation>
    </message>
    <message>
        <source>A floor holds this host, so clients still use it.</source>
        <translation>Un mínimo retiene este host, así que los clientes aún lo usan.</translation>
    </message>
    <message>
        <source>This returns to the last version that worked, and undoes all later changes.</source>
        <translation>Esto vuelve a la última versión que funcionó y deshace todos los cambios posteriores.</translation>
    </message>
    <message>
        <source>This change does not fit the stored version. Edit that version instead.</source>
        <translation>Este cambio no encaja en la versión guardada. Edite esa versión en su lugar.</translation>
    </message>
    <message>
        <source>A later change has also changed %1. Undo that change first.</source>
        <translation>Un cambio posterior también ha cambiado %1. Deshaga primero ese cambio.</translation>
    </message>
    <message>
        <source>Apply the change of %1 again</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Aplicar de nuevo el cambio de %1</translation>
    </message>
    <message>
        <source>Another change has also changed %1. Use “Merge…” on the page “Changes”.</source>
        <translation>Otro cambio también ha cambiado %1. Use «Combinar…» en la página «Cambios».</translation>
    </message>
</context>
<context>
    <name>nesoi::PoliciesPage</name>
    <message>
        <source>Policies</source>
        <translation>Políticas</translation>
    </message>
    <message>
        <source>&amp;New Policy…</source>
        <translation>&amp;Nueva política…</translation>
    </message>
    <message>
        <source>Name</source>
        <extracomment>Titles of columns: the name of a policy, the paths that it covers, and its main rule.</extracomment>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>There are no policies yet</source>
        <translation>Aún no hay políticas</translation>
    </message>
    <message>
        <source>If several policies cover an application or a service, only the most specific one applies.</source>
        <translation>Si varias políticas cubren una aplicación o un servicio, solo se aplica la más específica.</translation>
    </message>
    <message>
        <source>Covers</source>
        <translation>Cubre</translation>
    </message>
    <message>
        <source>Requires</source>
        <translation>Exige</translation>
    </message>
    <message>
        <source>A policy protects applications: each change needs a rollout, and perhaps approvals. For services, it sets a floor and a restart budget.</source>
        <translation>Una política protege aplicaciones: cada cambio requiere un despliegue y, en su caso, aprobaciones. Para los servicios, fija un mínimo y un límite de reinicios.</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyForm</name>
    <message>
        <source>A number of instances, or a percentage such as 25%.</source>
        <translation>Un número de instancias o un porcentaje, como 25%.</translation>
    </message>
    <message>
        <source>Approvals that a change needs</source>
        <translation>Aprobaciones necesarias para un cambio</translation>
    </message>
    <message>
        <source>Who may approve</source>
        <translation>Quién puede aprobar</translation>
    </message>
    <message>
        <source>Tokens or people, such as “oncall, sso/alice”. By default, each writer of the application may approve.</source>
        <translation>Tokens o personas, como «oncall, sso/alice». Por defecto, puede aprobar quien pueda modificar la aplicación.</translation>
    </message>
    <message>
        <source>Who may write in an emergency, besides administrators</source>
        <translation>Quién puede escribir en una emergencia, además de los administradores</translation>
    </message>
    <message>
        <source>Shortest bake time in seconds</source>
        <translation>Observación mínima en segundos</translation>
    </message>
    <message>
        <source>Largest first step</source>
        <translation>Tamaño máximo del primer paso</translation>
    </message>
    <message>
        <source>Limit for unavailable instances</source>
        <translation>Límite de instancias no disponibles</translation>
    </message>
    <message>
        <source>Limit for tolerated failures</source>
        <translation>Límite de fallos tolerados</translation>
    </message>
    <message>
        <source>PromQL query of a metric</source>
        <translation>Consulta PromQL de una métrica</translation>
    </message>
    <message>
        <source>Highest good value of the metric</source>
        <translation>Valor máximo aceptable de la métrica</translation>
    </message>
    <message>
        <source>Name of the metric</source>
        <translation>Nombre de la métrica</translation>
    </message>
    <message>
        <source>Applications or services</source>
        <translation>Aplicaciones o servicios</translation>
    </message>
    <message>
        <source>A path such as /app/shop, or a prefix such as /app/prod-* or /srv/prod-*. The policy inherits nothing from a wider one.</source>
        <translation>Una ruta como /app/shop o un prefijo como /app/prod-* o /srv/prod-*. La política no hereda nada de otra más amplia.</translation>
    </message>
    <message>
        <source>Floor</source>
        <translation>Mínimo</translation>
    </message>
    <message>
        <source>A percentage such as 50%. If fewer hosts of a service are alive, discovery keeps listing those that have expired.</source>
        <translation>Un porcentaje como 50%. Si hay menos hosts activos en un servicio, el descubrimiento sigue incluyendo los caducados.</translation>
    </message>
    <message>
        <source>They may also start urgent rollouts, which need no approval.</source>
        <translation>También pueden iniciar despliegues urgentes, que no requieren aprobación.</translation>
    </message>
    <message>
        <source>Revert a version that most instances refuse</source>
        <translation>Revertir una versión que rechace la mayoría de instancias</translation>
    </message>
    <message>
        <source>Forbid changes that no instance can try</source>
        <translation>Prohibir cambios que ninguna instancia pueda probar</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>Oleadas</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>Las etiquetas de los sitios en el orden en que cambian, como «eu,us» o «pilot,shop-*».</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>Sitios tras cada oleada</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>Cantidades o porcentajes crecientes, como «1,10%,100%». Por defecto, cada sitio es una oleada.</translation>
    </message>
    <message>
        <source>Apply the Production Preset</source>
        <translation>Aplicar el perfil de producción</translation>
    </message>
    <message>
        <source>Raises weaker rules. Use it once for your applications, and in a second policy for their services.</source>
        <translation>Refuerza las reglas más débiles. Úselo una vez para sus aplicaciones y en otra política para sus servicios.</translation>
    </message>
    <message>
        <source>Restart budget</source>
        <translation>Límite de reinicios</translation>
    </message>
    <message>
        <source>How many instances of a service may restart or reload for a new version at once: a number, or a percentage such as 25%. The others wait for their turn.</source>
        <translation>Cuántas instancias de un servicio pueden reiniciarse o recargar a la vez por una versión nueva: un número o un porcentaje, como 25%. Las demás esperan su turno.</translation>
    </message>
    <message>
        <source>Services that count for rollouts and reverts</source>
        <translation>Servicios que cuentan para despliegues y reversiones</translation>
    </message>
    <message>
        <source>Paths or prefixes, such as “/srv/shop, /srv/prod-*”. Other services get a change at its promotion.</source>
        <translation>Rutas o prefijos, como «/srv/shop, /srv/prod-*». Los demás servicios reciben un cambio cuando se promueve.</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyLock</name>
    <message>
        <source>Protected</source>
        <extracomment>Beside the name of an application that a policy covers.</extracomment>
        <translation>Protegida</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyTexts</name>
    <message>
        <source>Each change needs a rollout.</source>
        <translation>Cada cambio requiere un despliegue.</translation>
    </message>
    <message numerus="yes">
        <source>Each change needs %Ln approval(s).</source>
        <translation>
            <numerusform>Cada cambio requiere %Ln aprobación.</numerusform>
            <numerusform>Cada cambio requiere %Ln aprobaciones.</numerusform>
        </translation>
    </message>
    <message>
        <source>Only %1 may approve.</source>
        <extracomment>%1: names of tokens or people.</extracomment>
        <translation>Solo pueden aprobar: %1.</translation>
    </message>
    <message>
        <source>The bake time is at least %L1 s.</source>
        <translation>La observación dura al menos %L1 s.</translation>
    </message>
    <message>
        <source>The first step is limited to %1.</source>
        <extracomment>Here and in the next two texts, %1 is a number of instances or a percentage.</extracomment>
        <translation>El primer paso se limita a %1.</translation>
    </message>
    <message>
        <source>Unavailable instances are limited to %1.</source>
        <translation>Las instancias no disponibles se limitan a %1.</translation>
    </message>
    <message>
        <source>Tolerated failures are limited to %1.</source>
        <translation>Los fallos tolerados se limitan a %1.</translation>
    </message>
    <message>
        <source>Rollouts have the waves %1.</source>
        <extracomment>%1: labels of sites, such as &quot;eu,us&quot;.</extracomment>
        <translation>Los despliegues tienen las oleadas %1.</translation>
    </message>
    <message>
        <source>The metric “%1” must not exceed %2.</source>
        <translation>La métrica «%1» no debe superar %2.</translation>
    </message>
    <message>
        <source>Untested changes are forbidden.</source>
        <translation>Se prohíben los cambios sin probar.</translation>
    </message>
    <message>
        <source>A version that most instances refuse is reverted.</source>
        <translation>Se revierte una versión que rechace la mayoría de las instancias.</translation>
    </message>
    <message>
        <source>The floor is %1 percent.</source>
        <extracomment>The floor is the share of a service&apos;s hosts that discovery keeps listing, even if they have expired.</extracomment>
        <translation>El mínimo es del %1 por ciento.</translation>
    </message>
    <message>
        <source>Only administrators may bypass the policy.</source>
        <translation>Solo los administradores pueden omitir la política.</translation>
    </message>
    <message>
        <source>Only administrators and %1 may bypass the policy.</source>
        <translation>Solo los administradores y %1 pueden omitir la política.</translation>
    </message>
    <message>
        <source>The policy “%1” protects this application.</source>
        <translation>La política «%1» protege esta aplicación.</translation>
    </message>
    <message>
        <source>%1% floor</source>
        <extracomment>Here and in the next two texts: what a policy requires, in very few words.</extracomment>
        <translation>Mínimo del %1 %</translation>
    </message>
    <message numerus="yes">
        <source>%Ln approval(s)</source>
        <translation>
            <numerusform>%Ln aprobación</numerusform>
            <numerusform>%Ln aprobaciones</numerusform>
        </translation>
    </message>
    <message>
        <source>Rollouts</source>
        <translation>Despliegues</translation>
    </message>
    <message>
        <source>The other policies have not been read, so it is not known whether protection is lost.</source>
        <translation>No se han leído las demás políticas, así que no se sabe si se pierde protección.</translation>
    </message>
    <message>
        <source>%1 loses these rules of the policy “%2”: %3</source>
        <extracomment>%1: a path such as /app/prod-*. %3: sentences such as &quot;Each change needs 2 approvals.&quot;</extracomment>
        <translation>%1 pierde estas reglas de la política «%2»: %3</translation>
    </message>
    <message>
        <source>%1 may no longer change %2 in an emergency.</source>
        <extracomment>%1: names of tokens or people. %2: a path such as /app/prod-*.</extracomment>
        <translation>Se retira a %1 el permiso de cambiar %2 en una emergencia.</translation>
    </message>
    <message>
        <source>The restart budget is %1.</source>
        <extracomment>%1: a number of instances or a percentage.</extracomment>
        <translation>El límite de reinicios es %1.</translation>
    </message>
    <message>
        <source>Budget %1</source>
        <extracomment>What a policy requires, in very few words. The restart budget is a number of instances or a percentage.</extracomment>
        <translation>Límite %1</translation>
    </message>
    <message>
        <source>%1% floor, budget %2</source>
        <translation>Mínimo %1 %, límite %2</translation>
    </message>
    <message>
        <source>Only the instances in %1 count for rollouts and reverts.</source>
        <extracomment>%1: paths of services, such as /srv/prod-*.</extracomment>
        <translation>Para despliegues y reversiones solo cuentan las instancias de %1.</translation>
    </message>
</context>
<context>
    <name>nesoi::ProposalReview</name>
    <message>
        <source>Steps: %1 of the instances. Bake time: %2.</source>
        <extracomment>%1: such as &quot;1 → 25% → 100%&quot;; %2: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>Pasos: %1 de las instancias. Observación: %2.</translation>
    </message>
    <message>
        <source>An instance has %1 to become healthy.</source>
        <extracomment>%1: a duration, such as &quot;60 s&quot;.</extracomment>
        <translation>Una instancia tiene %1 para estar sana.</translation>
    </message>
    <message>
        <source>The sites take these steps in waves: %1.</source>
        <extracomment>%1: names of sites, such as &quot;eu → us&quot;.</extracomment>
        <translation>Los sitios siguen estos pasos en oleadas: %1.</translation>
    </message>
    <message>
        <source>The waves reach %1 of the sites.</source>
        <extracomment>%1: such as &quot;1 → 10% → 100%&quot;.</extracomment>
        <translation>Las oleadas llegan a %1 de los sitios.</translation>
    </message>
    <message>
        <source>This metric must not exceed %L1: %2</source>
        <extracomment>%1: a number; %2: a query for Prometheus.</extracomment>
        <translation>Esta métrica no debe superar %L1: %2</translation>
    </message>
    <message>
        <source>Instances that have refused this version try it again.</source>
        <translation>Las instancias que rechazaron esta versión la prueban de nuevo.</translation>
    </message>
    <message>
        <source>The first step changes all instances with the label %1, instead of one canary.</source>
        <translation>El primer paso cambia todas las instancias con la etiqueta %1, en vez de un solo canary.</translation>
    </message>
    <message>
        <source>All instances get the change in one step, without a canary.</source>
        <translation>Todas las instancias reciben el cambio en un paso, sin canary.</translation>
    </message>
    <message>
        <source>The first step changes %1 of the instances, instead of one canary.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>El primer paso cambia %1 de las instancias, en vez de un solo canary.</translation>
    </message>
    <message>
        <source>There is no bake time, so a failure that takes a moment is not rolled back.</source>
        <translation>No hay observación, así que un fallo que tarde un poco no se revierte.</translation>
    </message>
    <message>
        <source>Each step is watched for only %1.</source>
        <extracomment>%1: a duration, such as &quot;5 s&quot;.</extracomment>
        <translation>Cada paso se observa solo durante %1.</translation>
    </message>
    <message>
        <source>In each service, %1 of the instances may be unavailable at the same time.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>En cada servicio, %1 de las instancias pueden no estar disponibles a la vez.</translation>
    </message>
    <message>
        <source>After the first step, %1 of the instances may fail without a rollback.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>Tras el primer paso, %1 de las instancias pueden fallar sin reversión.</translation>
    </message>
    <message>
        <source>The rollout may leave out %1 of the sites if they cannot be reached.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>El despliegue puede omitir %1 de los sitios si no son accesibles.</translation>
    </message>
    <message>
        <source>If no instance can try the change, it is stored untested, like a direct write.</source>
        <translation>Si ninguna instancia puede probar el cambio, se guarda sin probar, como una escritura directa.</translation>
    </message>
    <message>
        <source>Urgent rollout: it skips the approvals, the metric and the minimum bake time of the policy.</source>
        <translation>Despliegue urgente: omite las aprobaciones, la métrica y la observación mínima de la política.</translation>
    </message>
    <message>
        <source>You cannot approve on a read-only connection.</source>
        <translation>No puede aprobar con una conexión de solo lectura.</translation>
    </message>
    <message>
        <source>Another person must approve your change.</source>
        <translation>Otra persona debe aprobar su cambio.</translation>
    </message>
    <message>
        <source>You have approved this change.</source>
        <translation>Ha aprobado este cambio.</translation>
    </message>
    <message>
        <source>Sign in to approve this change.</source>
        <translation>Inicie sesión para aprobar este cambio.</translation>
    </message>
    <message>
        <source>You are not an approver. Ask one of these: %1</source>
        <extracomment>%1: names of tokens or persons.</extracomment>
        <translation>Usted no puede aprobar. Pídaselo a: %1</translation>
    </message>
    <message>
        <source>To approve, you need write permission on the application.</source>
        <translation>Para aprobar, necesita permiso de escritura en la aplicación.</translation>
    </message>
    <message>
        <source>These instances may pass without loading the file: %1.</source>
        <translation>Estas instancias pueden superar la prueba sin cargar el archivo: %1.</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>Estos sitios no tienen ninguna instancia activa: %1.</translation>
    </message>
    <message>
        <source>These services get the change untested: %1.</source>
        <translation>Estos servicios reciben el cambio sin probar: %1.</translation>
    </message>
    <message>
        <source>No instance can try these patches: %1.</source>
        <translation>Ninguna instancia puede probar estos parches: %1.</translation>
    </message>
    <message>
        <source>No instance can try the change now, so it fails if it is approved. Wait until one is back.</source>
        <translation>Ahora ninguna instancia puede probar el cambio, así que fallará si se aprueba. Espere a que vuelva alguna.</translation>
    </message>
    <message>
        <source>No instance could try the change when it was proposed.</source>
        <translation>Ninguna instancia podía probar el cambio cuando se propuso.</translation>
    </message>
    <message>
        <source>A restart of these instances interrupts their services: %1.</source>
        <translation>Un reinicio de estas instancias interrumpe sus servicios: %1.</translation>
    </message>
    <message>
        <source>These instances are out of service, and get the change without trying it: %1.</source>
        <translation>Estas instancias están fuera de servicio y reciben el cambio sin probarlo: %1.</translation>
    </message>
    <message>
        <source>The change pins values that %1 has stored for these secrets: %2.</source>
        <translation>El cambio fija valores que %1 guardó para estos secretos: %2.</translation>
    </message>
</context>
<context>
    <name>nesoi::ProviderPane</name>
    <message>
        <source>Issuer</source>
        <extracomment>The URL of an OpenID provider.</extracomment>
        <translation>Emisor</translation>
    </message>
    <message>
        <source>Client ID</source>
        <translation>ID de cliente</translation>
    </message>
    <message>
        <source>Scopes</source>
        <translation>Ámbitos</translation>
    </message>
    <message>
        <source>CA file</source>
        <translation>Archivo de la CA</translation>
    </message>
    <message>
        <source>only for a private CA</source>
        <translation>solo para una CA privada</translation>
    </message>
    <message>
        <source>Open this page in your browser, and confirm the code.</source>
        <translation>Abra esta página en el navegador y confirme el código.</translation>
    </message>
    <message>
        <source>Open Page</source>
        <translation>Abrir página</translation>
    </message>
    <message>
        <source>only if the provider needs one</source>
        <translation>solo si el proveedor lo exige</translation>
    </message>
    <message>
        <source>Client secret</source>
        <translation>Secreto de cliente</translation>
    </message>
    <message>
        <source>Token name</source>
        <translation>Nombre del token</translation>
    </message>
    <message>
        <source>only to choose among several tokens</source>
        <translation>solo para elegir entre varios tokens</translation>
    </message>
</context>
<context>
    <name>nesoi::RemoveNodeDialog</name>
    <message>
        <source>Remove the node %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>¿Quitar el nodo %1?</translation>
    </message>
    <message>
        <source>Never remove a node that is still running behind a network partition, or both sides will have a majority.</source>
        <translation>Nunca quite un nodo que siga funcionando tras una partición de red, o ambos lados tendrán mayoría.</translation>
    </message>
    <message>
        <source>The node will no longer count towards the majority, unless it returns.</source>
        <translation>El nodo dejará de contar para la mayoría, salvo que vuelva.</translation>
    </message>
    <message>
        <source>You are connected to a node that is cut off, so the nodes that seem dead may be running.</source>
        <translation>Está conectado a un nodo aislado, así que los nodos que parecen caídos quizá funcionen.</translation>
    </message>
    <message>
        <source>&amp;Remove Node</source>
        <translation>&amp;Quitar nodo</translation>
    </message>
    <message>
        <source>The node %1 was removed.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Se quitó el nodo %1.</translation>
    </message>
    <message>
        <source>You cannot remove the node, because this connection is read-only.</source>
        <translation>No puede quitar el nodo porque esta conexión es de solo lectura.</translation>
    </message>
    <message>
        <source>Only an administrator can remove the node.</source>
        <translation>Solo un administrador puede quitar el nodo.</translation>
    </message>
    <message>
        <source>To remove the node, connect to a node of release 0.2.0 or later.</source>
        <translation>Para quitar el nodo, conéctese a uno de la versión 0.2.0 o posterior.</translation>
    </message>
</context>
<context>
    <name>nesoi::RenameDialog</name>
    <message>
        <source>Rename %1</source>
        <extracomment>%1: name of an application, a host or a web-hook.</extracomment>
        <translation>Renombrar %1</translation>
    </message>
    <message>
        <source>&amp;New name</source>
        <translation>&amp;Nuevo nombre</translation>
    </message>
    <message>
        <source>&amp;Review…</source>
        <extracomment>Button: shows what the new name changes, before anything is sent.</extracomment>
        <translation>&amp;Revisar…</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestDialog</name>
    <message>
        <source>Reason</source>
        <translation>Motivo</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>Motivo, para el historial (opcional)</translation>
    </message>
    <message>
        <source>The request may have succeeded. It is safe to repeat it.</source>
        <translation>Puede que la solicitud se haya completado. Puede repetirla sin riesgo.</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestQueue</name>
    <message>
        <source>The response of the node is incomplete.</source>
        <translation>La respuesta del nodo está incompleta.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceBrowser</name>
    <message>
        <source>Select a single one to see its content.</source>
        <translation>Seleccione solo un elemento para ver su contenido.</translation>
    </message>
    <message>
        <source>Dupl&amp;icate…</source>
        <translation>Dup&amp;licar…</translation>
    </message>
    <message>
        <source>R&amp;ename…</source>
        <translation>Ren&amp;ombrar…</translation>
    </message>
    <message>
        <source>De&amp;lete…</source>
        <translation>&amp;Eliminar…</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>&amp;Importar…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xportar…</translation>
    </message>
    <message>
        <source>&amp;Filter the List</source>
        <extracomment>Moves the focus to the field that filters the list.</extracomment>
        <translation>&amp;Filtrar la lista</translation>
    </message>
    <message>
        <source>&amp;Switch Between List and Text</source>
        <extracomment>Moves the focus between the list and the text beside or below it.</extracomment>
        <translation>Cambiar entre &amp;lista y texto</translation>
    </message>
    <message>
        <source>Cop&amp;y to Another Cluster…</source>
        <extracomment>Copies a resource, after the user has chosen the cluster and seen the difference.</extracomment>
        <translation>Copiar a otro clús&amp;ter…</translation>
    </message>
    <message>
        <source>Compare These Applications</source>
        <translation>Comparar estas aplicaciones</translation>
    </message>
    <message>
        <source>Compare With Another Application…</source>
        <translation>Comparar con otra aplicación…</translation>
    </message>
    <message>
        <source>An export leaves out the web-hooks for a prefix. Only a backup keeps them.</source>
        <translation>Una exportación omite los web-hooks de un prefijo. Solo una copia de seguridad los conserva.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceCommands</name>
    <message>
        <source>Application</source>
        <translation>Aplicación</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Servicio</translation>
    </message>
    <message>
        <source>Host of %1</source>
        <extracomment>%1 is the name of a service.</extracomment>
        <translation>Host de %1</translation>
    </message>
    <message>
        <source>Web-hook of %1</source>
        <extracomment>%1 is the name of an application or a service.</extracomment>
        <translation>Web-hook de %1</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceEditor</name>
    <message>
        <source>The path was copied.</source>
        <translation>Se copió la ruta.</translation>
    </message>
    <message>
        <source>The command that reads it was copied.</source>
        <translation>Se copió la orden que lo lee.</translation>
    </message>
    <message>
        <source>The command that writes it was copied.</source>
        <translation>Se copió la orden que lo escribe.</translation>
    </message>
    <message>
        <source>JSON of %1</source>
        <translation>JSON de %1</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Reintentar</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 no existe</translation>
    </message>
    <message>
        <source>It may have been deleted.</source>
        <translation>Puede que se haya eliminado.</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>No se pudo leer %1</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>While a resource is being read. %1: its path.</extracomment>
        <translation>Leyendo %1…</translation>
    </message>
    <message>
        <source>Saving…</source>
        <extracomment>Beside the name of a resource: its changes are being sent to the node.</extracomment>
        <translation>Guardando…</translation>
    </message>
    <message>
        <source>Edited</source>
        <extracomment>Beside the name of a resource: it has unsaved changes.</extracomment>
        <translation>Editado</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <extracomment>Shows the changes to a resource before they are sent.</extracomment>
        <translation>&amp;Guardar…</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <translation>De&amp;scartar los cambios</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges the user&apos;s own changes with those that another user made meanwhile.</extracomment>
        <translation>Co&amp;mbinar…</translation>
    </message>
    <message>
        <source>Show What &amp;Changed Elsewhere</source>
        <translation>&amp;Mostrar lo que cambió en otro lugar</translation>
    </message>
    <message>
        <source>Copy Pat&amp;h</source>
        <translation>Copi&amp;ar la ruta</translation>
    </message>
    <message>
        <source>Copy as curl (&amp;GET)</source>
        <extracomment>curl is a program; GET is an HTTP method.</extracomment>
        <translation>Copiar como curl (&amp;GET)</translation>
    </message>
    <message>
        <source>Copy as curl (PUT)</source>
        <extracomment>curl is a program; PUT is an HTTP method.</extracomment>
        <translation>Copiar como curl (P&amp;UT)</translation>
    </message>
    <message>
        <source>&amp;Read Again</source>
        <translation>&amp;Volver a leer</translation>
    </message>
    <message>
        <source>Save…</source>
        <extracomment>Button: shows the changes to a resource before they are sent.</extracomment>
        <translation>Guardar…</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent (%1)</source>
        <translation>Muestra la diferencia antes de enviar nada (%1)</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Descartar</translation>
    </message>
    <message>
        <source>Reverts to the version stored on the node. You can undo this.</source>
        <translation>Vuelve a lo que está en el nodo; se puede deshacer</translation>
    </message>
    <message>
        <source>More</source>
        <extracomment>Button: opens a menu with more actions.</extracomment>
        <translation>Más</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <extracomment>Shows all versions of a resource.</extracomment>
        <translation>&amp;Historial</translation>
    </message>
    <message>
        <source>Schema</source>
        <extracomment>Tab: the JSON Schema of an application.</extracomment>
        <translation>Esquema</translation>
    </message>
    <message>
        <source>Propose…</source>
        <extracomment>Button: shows a change, and then asks other people to approve it.</extracomment>
        <translation>Proponer…</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceForm</name>
    <message>
        <source>The form cannot show this text, because it is not valid JSON. Correct the text first.</source>
        <translation>El formulario no puede mostrar este texto, porque no es JSON válido. Corrija antes el texto.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceHeader</name>
    <message>
        <source>Updated %1</source>
        <extracomment>When a resource was last written. %1: such as &quot;3 minutes ago&quot;.</extracomment>
        <translation>Actualizado %1</translation>
    </message>
    <message>
        <source>Changed by %1</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>Cambiado por %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceList</name>
    <message>
        <source>%1 of %2</source>
        <comment>Counts of resources: those that match, all</comment>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>Nothing matches “%1”</source>
        <extracomment>%1: the text in the filter field.</extracomment>
        <translation>Nada coincide con «%1»</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>No conectado</translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>Mostrar todo</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>Esta conexión es de solo lectura</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>Sin acceso</translation>
    </message>
    <message>
        <source>None that you have permission to read</source>
        <translation>Nada que pueda leer</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceOperations</name>
    <message>
        <source>Duplicate Application</source>
        <translation>Duplicar aplicación</translation>
    </message>
    <message>
        <source>New Application</source>
        <translation>Nueva aplicación</translation>
    </message>
    <message>
        <source>Duplicate Host</source>
        <translation>Duplicar host</translation>
    </message>
    <message>
        <source>New Host</source>
        <translation>Nuevo host</translation>
    </message>
    <message>
        <source>Duplicate Web-hook</source>
        <translation>Duplicar web-hook</translation>
    </message>
    <message>
        <source>New Web-hook</source>
        <translation>Nuevo web-hook</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Nombre</translation>
    </message>
    <message>
        <source>%1 was created</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Se creó %1</translation>
    </message>
    <message>
        <source>New Service</source>
        <translation>Nuevo servicio</translation>
    </message>
    <message>
        <source>Name of the &amp;service</source>
        <translation>Nombre del &amp;servicio</translation>
    </message>
    <message>
        <source>Its first &amp;host</source>
        <extracomment>Label of a field, in a dialog that also asks for the name of the service.</extracomment>
        <translation>Su primer &amp;host</translation>
    </message>
    <message>
        <source>New Token</source>
        <translation>Nuevo token</translation>
    </message>
    <message>
        <source>Your unsent changes are deleted as well. Undo cannot restore them.</source>
        <translation>Sus cambios sin enviar también se eliminan. Deshacer no puede restaurarlos.</translation>
    </message>
    <message>
        <source>New Policy</source>
        <translation>Nueva política</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceWriter</name>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the token is yours, rotate it to get a secret.</source>
        <extracomment>%1: path of a token.</extracomment>
        <translation>%1 existe, quizá porque esta solicitud llegó dos veces. Si el token es suyo, rótelo para obtener un secreto.</translation>
    </message>
    <message>
        <source>The same change is already in the history, followed by another one. Check the history before you send it again.</source>
        <translation>El mismo cambio ya está en el historial, seguido de otro. Revise el historial antes de volver a enviarlo.</translation>
    </message>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the web-hook is yours, open it and enter its secret again.</source>
        <extracomment>%1: path of a web-hook.</extracomment>
        <translation>%1 existe, quizá porque esta solicitud llegó dos veces. Si el web-hook es suyo, ábralo y vuelva a introducir su secreto.</translation>
    </message>
</context>
<context>
    <name>nesoi::RightsNotice</name>
    <message>
        <source>Your token has permission to read only some applications.</source>
        <translation>Su token solo permite leer algunas aplicaciones.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read applications.</source>
        <translation>Su token no permite leer aplicaciones.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some services.</source>
        <translation>Su token solo permite leer algunos servicios.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read services.</source>
        <translation>Su token no permite leer servicios.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some web-hooks.</source>
        <translation>Su token solo permite leer algunos web-hooks.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read web-hooks.</source>
        <translation>Su token no permite leer web-hooks.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some resources.</source>
        <translation>Su token solo permite leer algunos recursos.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read any resource.</source>
        <translation>Su token no permite leer ningún recurso.</translation>
    </message>
    <message>
        <source>Your token has permission to read only a part of %1.</source>
        <extracomment>%1 is a path such as /srv/shop.</extracomment>
        <translation>Su token solo permite leer una parte de %1.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read %1.</source>
        <translation>Su token no permite leer %1.</translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>Iniciar sesión…</translation>
    </message>
    <message>
        <source>Use Another Token…</source>
        <translation>Usar otro token…</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutFields</name>
    <message>
        <source>Steps</source>
        <translation>Pasos</translation>
    </message>
    <message>
        <source>How many instances have the change after each step, as increasing counts or percentages.</source>
        <translation>Cuántas instancias tienen el cambio tras cada paso: cantidades o porcentajes crecientes.</translation>
    </message>
    <message>
        <source>Canary label</source>
        <translation>Etiqueta canary</translation>
    </message>
    <message>
        <source>The instances with this label get the change first.</source>
        <translation>Las instancias con esta etiqueta reciben el cambio primero.</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>Oleadas</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>Las etiquetas de los sitios en el orden en que cambian, como «eu,us» o «pilot,shop-*».</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>Sitios tras cada oleada</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>Cantidades o porcentajes crecientes, como «1,10%,100%». Por defecto, cada sitio es una oleada.</translation>
    </message>
    <message>
        <source>Bake time in seconds</source>
        <extracomment>How long the instances of a rollout&apos;s step must stay healthy.</extracomment>
        <translation>Observación en segundos</translation>
    </message>
    <message>
        <source>How long the instances of a step must stay healthy.</source>
        <translation>Cuánto tiempo deben seguir sanas las instancias de un paso.</translation>
    </message>
    <message>
        <source>Timeout in seconds</source>
        <translation>Tiempo límite en segundos</translation>
    </message>
    <message>
        <source>How long an instance may take to become healthy with the change.</source>
        <translation>Cuánto puede tardar una instancia en estar sana con el cambio.</translation>
    </message>
    <message>
        <source>any</source>
        <extracomment>In a list of labels of instances: the rollout begins with no special label.</extracomment>
        <translation>cualquiera</translation>
    </message>
    <message>
        <source>automatic</source>
        <extracomment>In the empty field for a timeout: the cluster chooses it.</extracomment>
        <translation>automático</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>In the empty field for the waves of a rollout.</extracomment>
        <translation>ninguna</translation>
    </message>
    <message>
        <source>The policy requires a bake time of at least %L1 s.</source>
        <translation>La política exige una observación de al menos %L1 s.</translation>
    </message>
    <message>
        <source>Correct the field “%1”. %2</source>
        <extracomment>%1: title of a field. %2: a sentence that explains it.</extracomment>
        <translation>Corrija el campo «%1». %2</translation>
    </message>
    <message>
        <source>Add Wave</source>
        <extracomment>Button: opens a list of labels. The chosen one becomes the next wave of a rollout.</extracomment>
        <translation>Añadir oleada</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>%1: title of a field. %2: its value.</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>No running instance is known in these waves: %1</source>
        <extracomment>%1: one or more labels.</extracomment>
        <translation>No se conoce ninguna instancia en ejecución en estas oleadas: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutMetrics</name>
    <message>
        <source>not measured yet</source>
        <translation>aún sin medir</translation>
    </message>
    <message>
        <source>latest value %L1</source>
        <translation>último valor %L1</translation>
    </message>
    <message>
        <source>no value (%1)</source>
        <extracomment>Of a metric. %1: English text that says why.</extracomment>
        <translation>sin valor (%1)</translation>
    </message>
    <message>
        <source>worst value %L1</source>
        <translation>peor valor %L1</translation>
    </message>
    <message>
        <source>lower limit %L1</source>
        <translation>límite inferior %L1</translation>
    </message>
    <message>
        <source>upper limit %L1</source>
        <translation>límite superior %L1</translation>
    </message>
    <message>
        <source>below the limit</source>
        <translation>por debajo del límite</translation>
    </message>
    <message>
        <source>above the limit</source>
        <translation>por encima del límite</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutPlans</name>
    <message>
        <source>Promote the rollout of %1</source>
        <translation>Promover el despliegue de %1</translation>
    </message>
    <message>
        <source>Promote</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>Promover</translation>
    </message>
    <message>
        <source>All instances get the change at once. It will no longer be rolled back if one of them fails.</source>
        <translation>Todas las instancias reciben el cambio a la vez. Ya no se revierte si una falla.</translation>
    </message>
    <message>
        <source>Abort the rollout of %1</source>
        <translation>Abortar el despliegue de %1</translation>
    </message>
    <message>
        <source>Abort Rollout</source>
        <translation>Abortar despliegue</translation>
    </message>
    <message>
        <source>Only the instances that are trying the change are rolled back. The application stays as it is.</source>
        <translation>Solo se revierten las instancias que prueban el cambio. La aplicación queda como está.</translation>
    </message>
    <message>
        <source>Healthy instances are rolled back in batches, so that the service stays available.</source>
        <translation>Las instancias en buen estado se revierten por lotes, para que el servicio siga disponible.</translation>
    </message>
    <message>
        <source>Approve the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Aprobar el cambio de %1</translation>
    </message>
    <message>
        <source>Reject the change of %1</source>
        <translation>Denegar el cambio de %1</translation>
    </message>
    <message>
        <source>Approve</source>
        <translation>Aprobar</translation>
    </message>
    <message>
        <source>Reject</source>
        <translation>Denegar</translation>
    </message>
    <message>
        <source>The rollout starts as soon as the change has all its approvals.</source>
        <translation>El despliegue se inicia en cuanto el cambio tenga todas sus aprobaciones.</translation>
    </message>
    <message>
        <source>The proposal ends, and its author sees your reason.</source>
        <translation>La propuesta termina y su autor verá el motivo.</translation>
    </message>
    <message>
        <source>Hurry the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Acelerar el cambio de %1</translation>
    </message>
    <message>
        <source>Give It to All Now</source>
        <translation>Aplicar ya a todas</translation>
    </message>
    <message>
        <source>All instances get the stored version at once, so the service may be interrupted. This is an emergency write.</source>
        <translation>Todas las instancias reciben a la vez la versión guardada, por lo que el servicio puede interrumpirse. Es una escritura de emergencia.</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>Este recurso ha cambiado entretanto.</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutStepBars</name>
    <message numerus="yes">
        <source>Step %L1: %Ln instance(s)</source>
        <translation>
            <numerusform>Paso %L1: %Ln instancia</numerusform>
            <numerusform>Paso %L1: %Ln instancias</numerusform>
        </translation>
    </message>
    <message>
        <source>The progress of this step is not known, because not all of its hosts were read.</source>
        <translation>Se desconoce el progreso de este paso, porque no se han leído todos sus hosts.</translation>
    </message>
    <message>
        <source>Instances that are healthy with the change: %L1 of %L2.</source>
        <translation>Instancias sanas con el cambio: %L1 de %L2.</translation>
    </message>
    <message>
        <source>Waiting for the leader to confirm the step.</source>
        <translation>Esperando a que el líder confirme el paso.</translation>
    </message>
    <message>
        <source>Bake time left: about %1.</source>
        <extracomment>%1: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>Tiempo de observación restante: aprox. %1.</translation>
    </message>
    <message>
        <source>%1 (lost)</source>
        <extracomment>%1: name of a site, such as a data centre, that cannot be reached.</extracomment>
        <translation>%1 (perdido)</translation>
    </message>
    <message>
        <source>no site</source>
        <extracomment>Caption of the step of a rollout whose instances belong to no site, such as a data centre.</extracomment>
        <translation>sin sitio</translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln instance(s)</source>
        <extracomment>Caption of a step of a rollout. %1: names of sites.</extracomment>
        <translation>
            <numerusform>%1: %Ln instancia</numerusform>
            <numerusform>%1: %Ln instancias</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutView</name>
    <message>
        <source>Skipped because not alive: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Omitidos por no estar vivos: %1</translation>
    </message>
    <message>
        <source>Skipped because nesoi is too old: %1</source>
        <translation>Omitidos porque nesoi es demasiado antiguo: %1</translation>
    </message>
    <message>
        <source>Skipped because it does not reload: %1</source>
        <translation>Omitidos porque no recargan: %1</translation>
    </message>
    <message>
        <source>Skipped: %1</source>
        <translation>Omitidos: %1</translation>
    </message>
    <message>
        <source>%1 has failed. %2</source>
        <extracomment>%1: name of a host; %2: a sentence about it, such as &quot;Its check fails since the change.&quot;</extracomment>
        <translation>%1 ha fallado. %2</translation>
    </message>
    <message>
        <source>The rollout has not changed the application.</source>
        <translation>El despliegue no ha cambiado la aplicación.</translation>
    </message>
    <message>
        <source>Rollout in step %1 of %2</source>
        <translation>Despliegue en el paso %1 de %2</translation>
    </message>
    <message>
        <source>Being promoted</source>
        <extracomment>State of a rollout: its change is about to be stored for all instances.</extracomment>
        <translation>Promoviendo</translation>
    </message>
    <message>
        <source>Promoted</source>
        <extracomment>State of a rollout: its change was stored for all instances.</extracomment>
        <translation>Promovido</translation>
    </message>
    <message>
        <source>The change was stored.</source>
        <translation>El cambio se guardó.</translation>
    </message>
    <message>
        <source>Rolled back in step %1 of %2</source>
        <extracomment>State of a rollout: an instance has failed, so the change was withdrawn.</extracomment>
        <translation>Revertido en el paso %1 de %2</translation>
    </message>
    <message>
        <source>Aborted in step %1 of %2</source>
        <translation>Abortado en el paso %1 de %2</translation>
    </message>
    <message>
        <source>Superseded in step %1 of %2</source>
        <translation>Sustituido en el paso %1 de %2</translation>
    </message>
    <message>
        <source>Another change to the application has ended the rollout.</source>
        <translation>Otro cambio de la aplicación ha puesto fin al despliegue.</translation>
    </message>
    <message>
        <source>This node is too old for rollouts and schemas</source>
        <translation>Este nodo es demasiado antiguo para despliegues y esquemas</translation>
    </message>
    <message>
        <source>Upgrade all nodes to use them.</source>
        <translation>Actualice todos los nodos para usarlos.</translation>
    </message>
    <message>
        <source>The rollout cannot be read</source>
        <translation>No se puede leer el despliegue</translation>
    </message>
    <message>
        <source>Your token does not have permission to read it.</source>
        <translation>Su token no permite leerlo.</translation>
    </message>
    <message>
        <source>Started by %1, %2.</source>
        <extracomment>About a rollout. %1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>Iniciado por %1, %2.</translation>
    </message>
    <message>
        <source>Roll Out…</source>
        <extracomment>Gives the edited configuration to the instances, step by step.</extracomment>
        <translation>Desplegar…</translation>
    </message>
    <message>
        <source>Gives your edits to a few instances first, if no other rollout is running</source>
        <translation>Aplica sus cambios primero a unas pocas instancias, si no hay otro despliegue en curso</translation>
    </message>
    <message>
        <source>Promote…</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>Promover…</translation>
    </message>
    <message>
        <source>Abort…</source>
        <translation>Abortar…</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>Deshacer…</translation>
    </message>
    <message>
        <source>Edit This Change</source>
        <translation>Editar este cambio</translation>
    </message>
    <message>
        <source>Some instances are trying another configuration. Saving a change ends the rollout.</source>
        <translation>Algunas instancias prueban otra configuración. Guardar un cambio pone fin al despliegue.</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Mostrar</translation>
    </message>
    <message>
        <source>Save or discard your edits first.</source>
        <translation>Guarde o descarte primero sus cambios.</translation>
    </message>
    <message>
        <source>This rollout has ended.</source>
        <translation>Este despliegue ha terminado.</translation>
    </message>
    <message>
        <source>Skipped because out of service: %1</source>
        <translation>Omitidos por estar fuera de servicio: %1</translation>
    </message>
    <message>
        <source>Skipped because stopped: %1</source>
        <translation>Omitidos por haberse detenido: %1</translation>
    </message>
    <message>
        <source>Not rolled back yet: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Aún sin revertir: %1</translation>
    </message>
    <message>
        <source>Failed, but tolerated: %1</source>
        <extracomment>%1: names of hosts. The rollout has continued in spite of their failure.</extracomment>
        <translation>Con fallos, pero tolerados: %1</translation>
    </message>
    <message>
        <source>Cannot show that the file was loaded: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>No pueden demostrar que se cargó el archivo: %1</translation>
    </message>
    <message>
        <source>Not in batches because nesoi is too old: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Sin lotes porque nesoi es demasiado antiguo: %1</translation>
    </message>
    <message>
        <source>A node is too old for batches, so all instances of a step change at once.</source>
        <translation>Un nodo es demasiado antiguo para usar lotes, así que todas las instancias de un paso cambian a la vez.</translation>
    </message>
    <message>
        <source>Skipped because its token may not read the application: %1</source>
        <translation>Omitidos porque su token no puede leer la aplicación: %1</translation>
    </message>
    <message>
        <source>Another change has superseded the proposal</source>
        <translation>Otro cambio ha reemplazado la propuesta</translation>
    </message>
    <message>
        <source>The rollout could not start</source>
        <translation>El despliegue no pudo iniciarse</translation>
    </message>
    <message>
        <source>Rejected by %1</source>
        <translation>Denegado por %1</translation>
    </message>
    <message>
        <source>Stored untested, because no instance could try the change</source>
        <translation>Guardado sin probar, porque ninguna instancia podía probar el cambio</translation>
    </message>
    <message>
        <source>Waiting for the leader to start the rollout</source>
        <translation>Esperando a que el líder inicie el despliegue</translation>
    </message>
    <message>
        <source>Waiting for approval (%L1 of %L2)</source>
        <extracomment>%1: how many approvals a change has; %2: how many it needs.</extracomment>
        <translation>Esperando aprobación (%L1 de %L2)</translation>
    </message>
    <message>
        <source>Approved by %1.</source>
        <translation>Aprobado por %1.</translation>
    </message>
    <message>
        <source>Proposed by %1, %2.</source>
        <extracomment>%1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>Propuesto por %1, %2.</translation>
    </message>
    <message>
        <source>Approve…</source>
        <translation>Aprobar…</translation>
    </message>
    <message>
        <source>Reject…</source>
        <translation>Denegar…</translation>
    </message>
    <message>
        <source>Skipped because the site cannot be reached: %1</source>
        <translation>Omitidos porque el sitio no es accesible: %1</translation>
    </message>
    <message>
        <source>The site %1 could not be reached in time. Check its connection, and roll out again.</source>
        <extracomment>%1: name of a site, such as a data centre.</extracomment>
        <translation>No se pudo acceder a tiempo al sitio %1. Compruebe su conexión y despliegue de nuevo.</translation>
    </message>
    <message>
        <source>Lost sites: %1</source>
        <extracomment>%1: names of sites, such as data centres, that cannot be reached.</extracomment>
        <translation>Sitios perdidos: %1</translation>
    </message>
    <message>
        <source>Skipped because the policy does not name its service: %1</source>
        <translation>Omitidos porque la política no nombra su servicio: %1</translation>
    </message>
    <message>
        <source>Reason for the change: %1</source>
        <translation>Motivo del cambio: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutWatch</name>
    <message>
        <source>Showing this rollout requires a newer release of the console.</source>
        <translation>Necesita una consola más reciente.</translation>
    </message>
</context>
<context>
    <name>nesoi::RunningDiff</name>
    <message>
        <source>Before</source>
        <translation>Antes</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Ahora</translation>
    </message>
    <message>
        <source>With the rollout</source>
        <translation>Con el despliegue</translation>
    </message>
    <message>
        <source>Works (%1)</source>
        <extracomment>Titles of two versions of a configuration. %1: the name of the version, such as 3f9c2ab.</extracomment>
        <translation>Funciona (%1)</translation>
    </message>
    <message>
        <source>Running (%1)</source>
        <translation>En ejecución (%1)</translation>
    </message>
    <message>
        <source>Stored (%1)</source>
        <translation>Guardada (%1)</translation>
    </message>
</context>
<context>
    <name>nesoi::SaveWatch</name>
    <message>
        <source>Your change of %1 was saved only on a node that is cut off or down</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Su cambio de %1 solo se guardó en un nodo aislado o caído</translation>
    </message>
    <message>
        <source>Your change of %1 was overwritten by a write that had not seen it</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Su cambio de %1 fue sobrescrito por una escritura que no lo conocía</translation>
    </message>
    <message>
        <source>The console has kept your edit.</source>
        <translation>La consola ha conservado su edición.</translation>
    </message>
    <message>
        <source>Apply Again…</source>
        <extracomment>Button: reviews a change again that has not reached the cluster.</extracomment>
        <translation>Aplicar de nuevo…</translation>
    </message>
</context>
<context>
    <name>nesoi::SearchPage</name>
    <message>
        <source>&amp;Stop</source>
        <extracomment>Button: stops a search.</extracomment>
        <translation>&amp;Detener</translation>
    </message>
    <message>
        <source>&amp;Search</source>
        <translation>&amp;Buscar</translation>
    </message>
    <message>
        <source>&amp;Replace…</source>
        <translation>&amp;Reemplazar…</translation>
    </message>
    <message>
        <source>Searched up to %1…</source>
        <extracomment>Progress of a search. %1: path of a resource.</extracomment>
        <translation>Buscando a partir de %1…</translation>
    </message>
    <message>
        <source>There may be more results: the search stopped at %1.</source>
        <translation>Puede haber más: la búsqueda terminó en %1.</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Buscando…</translation>
    </message>
    <message>
        <source>The search has failed</source>
        <translation>La búsqueda ha fallado</translation>
    </message>
    <message>
        <source>Which resources contain a text?</source>
        <translation>¿Qué recursos contienen un texto?</translation>
    </message>
    <message>
        <source>Search for a host name, for example. You can replace the text everywhere, and undo the replacement.</source>
        <translation>Por ejemplo, un nombre de host. Puede reemplazarlo en todas partes, y deshacerlo.</translation>
    </message>
    <message>
        <source>No resource contains “%1”</source>
        <translation>Ningún recurso contiene «%1»</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Búsqueda</translation>
    </message>
    <message>
        <source>Text in configurations, endpoints, web-hooks…</source>
        <translation>Texto en configuraciones, puntos de acceso, web-hooks…</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>Texto que buscar</translation>
    </message>
    <message>
        <source>Where to search</source>
        <translation>Dónde buscar</translation>
    </message>
    <message>
        <source>Everywhere</source>
        <translation>En todas partes</translation>
    </message>
    <message>
        <source>Applications</source>
        <translation>Aplicaciones</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Servicios</translation>
    </message>
    <message>
        <source>Web-hooks</source>
        <translation>Web-hooks</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>Tokens</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>Distinguir &amp;mayúsculas</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Reemplazar por</translation>
    </message>
    <message>
        <source>Shows all differences before anything is sent</source>
        <translation>Muestra todas las diferencias antes de enviar nada</translation>
    </message>
    <message>
        <source>Resources that contain the text</source>
        <translation>Recursos que contienen el texto</translation>
    </message>
    <message>
        <source>Searc&amp;h in Contents…</source>
        <extracomment>Opens the page that searches the contents of all resources.</extracomment>
        <translation>Buscar en los co&amp;ntenidos…</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>Se ha eliminado.</translation>
    </message>
    <message>
        <source>It has been changed since the search. Search again.</source>
        <translation>Ha cambiado desde la búsqueda. Busque de nuevo.</translation>
    </message>
    <message>
        <source>Replace “%1” with “%2”</source>
        <extracomment>%1 and %2 are texts in resources.</extracomment>
        <translation>Reemplazar «%1» por «%2»</translation>
    </message>
    <message>
        <source>The search is not complete. Other resources may contain the text, too.</source>
        <translation>La búsqueda no está completa. Otros recursos también pueden contener el texto.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Replace %Ln hit(s)…</source>
        <translation>
            <numerusform>&amp;Reemplazar %Ln coincidencia…</numerusform>
            <numerusform>&amp;Reemplazar %Ln coincidencias…</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 in %2.</source>
        <extracomment>%1: such as &quot;3 hits&quot;. %2: such as &quot;2 resources&quot;.</extracomment>
        <translation>%1 en %2.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln hit(s)</source>
        <translation>
            <numerusform>%Ln coincidencia</numerusform>
            <numerusform>%Ln coincidencias</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s)</source>
        <translation>
            <numerusform>%Ln recurso</numerusform>
            <numerusform>%Ln recursos</numerusform>
        </translation>
    </message>
    <message>
        <source>The search was stopped</source>
        <translation>La búsqueda se detuvo</translation>
    </message>
    <message>
        <source>No resource that you have permission to read contains “%1”</source>
        <translation>Nada de lo que puede leer contiene «%1»</translation>
    </message>
    <message>
        <source>Schemas and the secrets of web-hooks and tokens are not searched.</source>
        <translation>No se busca en los esquemas ni en los secretos de web-hooks y tokens.</translation>
    </message>
    <message>
        <source>&amp;Whole word</source>
        <translation>&amp;Palabra completa</translation>
    </message>
    <message>
        <source>&amp;All</source>
        <extracomment>Box above the hits of a search: all of them are to be replaced.</extracomment>
        <translation>&amp;Todas</translation>
    </message>
    <message>
        <source>Search &amp;More</source>
        <extracomment>Button: continues a search.</extracomment>
        <translation>Se&amp;guir buscando</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Mostrar secretos</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretDetail</name>
    <message>
        <source>version destroyed or missing</source>
        <translation>versión destruida o ausente</translation>
    </message>
    <message>
        <source>in a running rollout</source>
        <translation>en un despliegue en curso</translation>
    </message>
    <message>
        <source>in a waiting proposal</source>
        <translation>en una propuesta pendiente</translation>
    </message>
    <message>
        <source>latest version</source>
        <translation>última versión</translation>
    </message>
    <message>
        <source>older version</source>
        <translation>versión anterior</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <translation>No se pudo leer %1</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valor</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>&amp;Copiar y cerrar</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versiones</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Versión</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Hora</translation>
    </message>
    <message>
        <source>By</source>
        <translation>Por</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Motivo</translation>
    </message>
    <message>
        <source>Show Value</source>
        <translation>Mostrar valor</translation>
    </message>
    <message>
        <source>Roll Out This Version…</source>
        <translation>Desplegar esta versión…</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Usado por</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Aplicación</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Estado</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>También usan este secreto aplicaciones que su token no puede leer.</translation>
    </message>
    <message>
        <source>To use this secret, write %1 in a configuration.</source>
        <translation>Para usar este secreto, escriba %1 en una configuración.</translation>
    </message>
    <message>
        <source>its programs may still use this version</source>
        <translation>sus programas quizá aún usen esta versión</translation>
    </message>
    <message>
        <source>its instances may fall back to this version</source>
        <translation>sus instancias pueden volver a esta versión</translation>
    </message>
    <message>
        <source>its instances still use this version</source>
        <translation>sus instancias aún usan esta versión</translation>
    </message>
    <message numerus="yes">
        <source>%Ln instance(s) still use this version</source>
        <translation>
            <numerusform>%Ln instancia aún usa esta versión</numerusform>
            <numerusform>%Ln instancias aún usan esta versión</numerusform>
        </translation>
    </message>
    <message>
        <source>stored, but another version is still needed</source>
        <translation>guardada, pero aún se necesita otra versión</translation>
    </message>
    <message>
        <source>stored; what runs is unknown</source>
        <translation>guardada; no se sabe cuál se ejecuta</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretField</name>
    <message>
        <source>set, but hidden</source>
        <extracomment>The web-hook has a secret, but the nodes never show it.</extracomment>
        <translation>definido, pero oculto</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>no definido</translation>
    </message>
    <message>
        <source>New Secret</source>
        <extracomment>Button: creates a new secret for a web-hook.</extracomment>
        <translation>Nuevo secreto</translation>
    </message>
    <message>
        <source>Remove</source>
        <extracomment>Button: removes the secret of a web-hook.</extracomment>
        <translation>Quitar</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretsPage</name>
    <message>
        <source>Secrets</source>
        <translation>Secretos</translation>
    </message>
    <message>
        <source>The console reads a value only if you ask for it.</source>
        <translation>La consola solo lee un valor si usted lo pide.</translation>
    </message>
    <message>
        <source>The list has only the secrets on which your token has a permission.</source>
        <translation>La lista solo contiene los secretos para los que su token tiene permiso.</translation>
    </message>
    <message>
        <source>&amp;New Secret…</source>
        <translation>&amp;Nuevo secreto…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Usado por</translation>
    </message>
    <message>
        <source>There are no secrets yet</source>
        <translation>Aún no hay secretos</translation>
    </message>
    <message>
        <source>A secret keeps a password encrypted, and out of configurations and their history.</source>
        <translation>Un secreto guarda una contraseña cifrada, fuera de las configuraciones y de su historial.</translation>
    </message>
    <message>
        <source>Reload Secrets</source>
        <translation>Recargar secretos</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>Rotar…</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Nombre</translation>
    </message>
    <message>
        <source>New Secret</source>
        <translation>Nuevo secreto</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>Guardar</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>También usan este secreto aplicaciones que su token no puede leer.</translation>
    </message>
    <message>
        <source>Another change of %1 is being rolled out, or waits for approvals.</source>
        <translation>Otro cambio de %1 se está desplegando o espera aprobaciones.</translation>
    </message>
    <message>
        <source>Your token has no write permission on %1.</source>
        <translation>Su token no tiene permiso de escritura en %1.</translation>
    </message>
    <message>
        <source>No application uses this secret.</source>
        <translation>Ninguna aplicación usa este secreto.</translation>
    </message>
    <message>
        <source>The value becomes a new version. Keep the old value valid until all rollouts have ended.</source>
        <translation>El valor será una nueva versión. Mantenga válido el anterior hasta que terminen todos los despliegues.</translation>
    </message>
    <message>
        <source>You can store a new version now, and roll it out later.</source>
        <translation>Puede guardar ahora una nueva versión y desplegarla más tarde.</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>Rotar %1</translation>
    </message>
    <message>
        <source>Store and Roll Out…</source>
        <translation>Guardar y desplegar…</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored</source>
        <translation>Se guardó la versión %1 de %2</translation>
    </message>
    <message>
        <source>Roll out version %1 of the secret %2</source>
        <translation>Desplegar la versión %1 del secreto %2</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored just before yours</source>
        <extracomment>%1: a version. %2: path of a secret.</extracomment>
        <translation>La versión %1 de %2 se guardó justo antes que la suya</translation>
    </message>
    <message>
        <source>Your request may have arrived twice. If so, both versions have the same value, and you need only the later one.</source>
        <translation>Puede que su solicitud haya llegado dos veces. En ese caso, ambas versiones tienen el mismo valor y solo necesita la última.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceEffects</name>
    <message>
        <source>Hosts that stay in service in %1: %2</source>
        <extracomment>%1: name of a service. %2: names of hosts.</extracomment>
        <translation>Hosts que siguen en servicio en %1: %2</translation>
    </message>
    <message>
        <source>%1 will have no host left that clients can use.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>A %1 no le quedará ningún host que los clientes puedan usar.</translation>
    </message>
    <message>
        <source>%1 may have no host left. The console does not know all of its hosts.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>Puede que a %1 no le quede ningún host. La consola no conoce todos sus hosts.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceHeader</name>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln host</numerusform>
            <numerusform>%Ln hosts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) alive</source>
        <extracomment>About a service. %1: how many of its hosts are alive; %n: how many hosts it has.</extracomment>
        <translation>
            <numerusform>%1 de %Ln host vivo</numerusform>
            <numerusform>%1 de %Ln hosts vivos</numerusform>
        </translation>
    </message>
    <message>
        <source>no master</source>
        <extracomment>About a service: none of its hosts claims to be the master.</extracomment>
        <translation>sin maestro</translation>
    </message>
    <message>
        <source>master: %1</source>
        <extracomment>About a service. %1: the host that clients trust as the master.</extracomment>
        <translation>maestro: %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired</source>
        <extracomment>Number of a service&apos;s hosts that were not refreshed within their lifetime (TTL).</extracomment>
        <translation>
            <numerusform>%Ln caducado</numerusform>
            <numerusform>%Ln caducados</numerusform>
        </translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>Hosts caducados</translation>
    </message>
    <message>
        <source>They missed their heartbeats. Clients find only those that a floor holds.</source>
        <translation>Dejaron de enviar latidos. Los clientes solo encuentran los que retiene un mínimo.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceList</name>
    <message>
        <source>Services</source>
        <translation>Servicios</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Filtrar por nombre</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>Nuevo servicio…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>%Ln servicio</numerusform>
            <numerusform>%Ln servicios</numerusform>
        </translation>
    </message>
    <message>
        <source>No services yet</source>
        <translation>Aún no hay servicios</translation>
    </message>
    <message>
        <source>A service appears as soon as a host registers for it, or you create its first host.</source>
        <translation>Un servicio existe en cuanto un host se registra en él o usted crea su primer host.</translation>
    </message>
    <message>
        <source>The filter searches only service names. A name must contain all the words.</source>
        <translation>Solo se busca en los nombres de los servicios; cada uno debe contener todas las palabras.</translation>
    </message>
    <message>
        <source>Reading services…</source>
        <translation>Leyendo servicios…</translation>
    </message>
    <message>
        <source>Services appear as soon as a node can be reached.</source>
        <translation>Los servicios se muestran en cuanto responde un nodo.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceModel</name>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the name of a service.</extracomment>
        <translation>Servicio</translation>
    </message>
    <message>
        <source>Hosts</source>
        <extracomment>Title of a column: how many hosts a service has.</extracomment>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>Alive</source>
        <extracomment>Title of a column: how many of a service&apos;s hosts are alive.</extracomment>
        <translation>Vivos</translation>
    </message>
    <message>
        <source>Master</source>
        <extracomment>Title of a column: the host that is the master of a service.</extracomment>
        <translation>Maestro</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when a host of the service was last changed.</extracomment>
        <translation>Actualización</translation>
    </message>
    <message numerus="yes">
        <source>%Ln out of service</source>
        <comment>hosts</comment>
        <translation>
            <numerusform>%Ln fuera de servicio</numerusform>
            <numerusform>%Ln fuera de servicio</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceProblems</name>
    <message>
        <source>Show the Change</source>
        <translation>Mostrar el cambio</translation>
    </message>
    <message>
        <source>Unhealthy instance</source>
        <extracomment>Titles of columns: an instance, since when its health check has been failing, and why.</extracomment>
        <translation>Instancia con fallos</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Desde</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Causa</translation>
    </message>
    <message>
        <source>Unhealthy instances</source>
        <translation>Instancias con fallos</translation>
    </message>
</context>
<context>
    <name>nesoi::ServicesPage</name>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>&amp;New Host…</source>
        <translation>&amp;Nuevo host…</translation>
    </message>
    <message>
        <source>Show the Service&apos;s &amp;Web-hooks</source>
        <extracomment>The web-hooks that watch a host&apos;s service.</extracomment>
        <translation>Mostrar los &amp;web-hooks del servicio</translation>
    </message>
    <message>
        <source>No host selected</source>
        <translation>Ningún host seleccionado</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>Elija uno en la lista para verlo y editarlo.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) selected</source>
        <translation>
            <numerusform>%Ln host seleccionado</numerusform>
            <numerusform>%Ln hosts seleccionados</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) selected</source>
        <translation>
            <numerusform>%Ln servicio seleccionado</numerusform>
            <numerusform>%Ln servicios seleccionados</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a single one to see its hosts.</source>
        <translation>Seleccione solo uno para ver sus hosts.</translation>
    </message>
    <message>
        <source>No service selected</source>
        <translation>Ningún servicio seleccionado</translation>
    </message>
    <message>
        <source>Choose one in the list to see its hosts.</source>
        <translation>Elija uno en la lista para ver sus hosts.</translation>
    </message>
    <message>
        <source>New &amp;Service…</source>
        <translation>Nuevo se&amp;rvicio…</translation>
    </message>
    <message>
        <source>Export Ser&amp;vices…</source>
        <translation>Exp&amp;ortar servicios…</translation>
    </message>
    <message>
        <source>Delete Servi&amp;ce…</source>
        <translation>Eliminar ser&amp;vicio…</translation>
    </message>
    <message>
        <source>Open in &amp;Browser</source>
        <extracomment>Opens the web address of a host.</extracomment>
        <translation>Abrir en el na&amp;vegador</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Servicios</translation>
    </message>
    <message>
        <source>E&amp;xpired Hosts (%1)</source>
        <extracomment>Shows the expired hosts of all services. %1: their number.</extracomment>
        <translation>Hosts &amp;caducados (%1)</translation>
    </message>
    <message>
        <source>Delete All E&amp;xpired Hosts…</source>
        <translation>Eliminar todos los &amp;hosts caducados…</translation>
    </message>
    <message>
        <source>Take Out of Service…</source>
        <extracomment>Hides the selected hosts from clients, for example to repair them.</extracomment>
        <translation>Retirar del servicio…</translation>
    </message>
    <message>
        <source>Put Back in Service…</source>
        <translation>Volver a poner en servicio…</translation>
    </message>
    <message>
        <source>Show Form</source>
        <translation>Ver formulario</translation>
    </message>
    <message>
        <source>Hide Form</source>
        <translation>Ocultar formulario</translation>
    </message>
    <message>
        <source>An instance of “nesoi run” has registered this host, and reverts your edits.</source>
        <translation>Una instancia de «nesoi run» ha registrado este host y revierte los cambios que usted haga.</translation>
    </message>
</context>
<context>
    <name>nesoi::ShortcutsDialog</name>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>Atajos de teclado</translation>
    </message>
    <message>
        <source>Close</source>
        <extracomment>Button: closes a window that only shows information.</extracomment>
        <translation>Cerrar</translation>
    </message>
</context>
<context>
    <name>nesoi::Sidebar</name>
    <message>
        <source>Pages</source>
        <translation>Páginas</translation>
    </message>
    <message>
        <source>Find…  %1</source>
        <extracomment>Button that opens the command palette; %1 is a shortcut such as Ctrl+K.</extracomment>
        <translation>Buscar…  %1</translation>
    </message>
    <message>
        <source>Find anything by a few letters of its name</source>
        <extracomment>Tool tip of the button that opens the command palette.</extracomment>
        <translation>Encuentre cualquier cosa con unas letras de su nombre</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Buscar</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <extracomment>Tool tip: %1 is a page&apos;s name, %2 a shortcut.</extracomment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Token: %1</source>
        <extracomment>%1 is the name of the token that the console uses.</extracomment>
        <translation>Token: %1</translation>
    </message>
    <message>
        <source>Token not checked</source>
        <translation>Token sin comprobar</translation>
    </message>
    <message>
        <source>Not signed in</source>
        <translation>Sesión no iniciada</translation>
    </message>
    <message>
        <source>Anonymous</source>
        <extracomment>The console uses no token.</extracomment>
        <translation>Anónimo</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything.</source>
        <translation>Cualquiera que llegue a un nodo puede leerlo y modificarlo todo.</translation>
    </message>
    <message>
        <source>No token needed</source>
        <extracomment>The cluster needs no tokens.</extracomment>
        <translation>No requiere token</translation>
    </message>
    <message>
        <source>When you sign in, you can also choose: %1</source>
        <extracomment>%1 is a list of names.</extracomment>
        <translation>Al iniciar sesión también se puede elegir: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::SidebarButton</name>
    <message>
        <source>%1, %2, needs attention</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1, %2, requiere atención</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln change(s) waiting for approval</source>
        <extracomment>%1 is the name of a page.</extracomment>
        <translation>
            <numerusform>%1, %Ln cambio pendiente de aprobación</numerusform>
            <numerusform>%1, %Ln cambios pendientes de aprobación</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2, critical</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1, %2, crítico</translation>
    </message>
</context>
<context>
    <name>nesoi::SignInDialog</name>
    <message>
        <source>&amp;Remember the token on this computer</source>
        <translation>&amp;Recordar el token en este equipo</translation>
    </message>
    <message>
        <source>Sign In to %1</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>Iniciar sesión en %1</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more. Enter another one.</source>
        <translation>El clúster ya no acepta su token. Introduzca otro.</translation>
    </message>
    <message>
        <source>Enter a token. The cluster’s administrator can create one for you.</source>
        <translation>Introduzca un token. El administrador del clúster puede crearle uno.</translation>
    </message>
    <message>
        <source>On a node, this command prints the administrator’s token:
nesoid --cluster-key-file FILE --admin-token</source>
        <extracomment>The command stays as it is.</extracomment>
        <translation>En un nodo, esta orden muestra el token del administrador:
nesoid --cluster-key-file FILE --admin-token</translation>
    </message>
    <message>
        <source>The token is stored in your keyring or, if there is none, as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>Se guardará en su llavero o, si no hay ninguno, como texto plano en %1.</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>A token has no spaces or special characters. Copy only the token itself.</source>
        <translation>Un token no tiene espacios ni caracteres especiales. Copie solo el token.</translation>
    </message>
    <message>
        <source>Checking…</source>
        <extracomment>Button, while the console tries a token.</extracomment>
        <translation>Comprobando…</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept this token. It may be mistyped, expired, or meant for another cluster.</source>
        <translation>El clúster no acepta este token. Puede estar mal escrito, haber caducado o ser de otro clúster.</translation>
    </message>
    <message>
        <source>Sign In</source>
        <translation>Iniciar sesión</translation>
    </message>
    <message>
        <source>OpenID Provider</source>
        <translation>Proveedor OpenID</translation>
    </message>
    <message>
        <source>Your sign-in has ended.</source>
        <translation>Su sesión ha finalizado.</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your account. Ask an administrator for a token that trusts the issuer %1 with the audience %2.</source>
        <translation>El clúster no acepta su cuenta. Pida a un administrador un token que confíe en el emisor %1 con la audiencia %2.</translation>
    </message>
    <message>
        <source>Your token has expired. Enter another one.</source>
        <translation>Su token ha caducado. Introduzca otro.</translation>
    </message>
    <message>
        <source>&amp;Import a Context File…</source>
        <translation>Importar un conte&amp;xto…</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusList</name>
    <message>
        <source>Critical</source>
        <translation>Crítico</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Advertencia</translation>
    </message>
    <message>
        <source>Information</source>
        <translation>Información</translation>
    </message>
    <message>
        <source>The Delete key acknowledges this warning, which ends it for all users.</source>
        <translation>La tecla Supr confirma esta advertencia y la cierra para todos los usuarios.</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <extracomment>Button: ends a warning that the user has dealt with.</extracomment>
        <translation>Confirmar</translation>
    </message>
    <message>
        <source>%1 or earlier</source>
        <extracomment>When a problem began. %1: a date and a time, or a text such as &quot;2 min ago&quot;.</extracomment>
        <translation>%1 o antes</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusTexts</name>
    <message>
        <source>Cluster</source>
        <translation>Clúster</translation>
    </message>
    <message>
        <source>No host is usable (expired: %1, out of service: %2).</source>
        <translation>No hay ningún host utilizable (caducados: %1, fuera de servicio: %2).</translation>
    </message>
    <message>
        <source>Start an instance, or put a host back into service.</source>
        <translation>Inicie una instancia o vuelva a poner un host en servicio.</translation>
    </message>
    <message>
        <source>down</source>
        <extracomment>State of a service that has no usable host.</extracomment>
        <translation>caído</translation>
    </message>
    <message>
        <source>The last instance of the service is gone.</source>
        <translation>La última instancia del servicio ha desaparecido.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) expired.</source>
        <translation>
            <numerusform>Hosts caducados: %1 de %Ln.</numerusform>
            <numerusform>Hosts caducados: %1 de %Ln.</numerusform>
        </translation>
    </message>
    <message>
        <source>Restart their programs, or delete the hosts that are gone for good.</source>
        <translation>Reinicie sus programas o elimine los hosts que ya no existen.</translation>
    </message>
    <message>
        <source>See its deliveries for the cause, and check the receiver.</source>
        <translation>Consulte la causa en sus entregas y compruebe el receptor.</translation>
    </message>
    <message>
        <source>The token expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>El token caducó el %1.</translation>
    </message>
    <message>
        <source>The token expires on %1.</source>
        <translation>El token caduca el %1.</translation>
    </message>
    <message>
        <source>Extend or replace the token, or delete it if it is no longer used.</source>
        <translation>Prorrogue o sustituya el token, o elimínelo si ya no se usa.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln instance(s) refused the current version.</source>
        <translation>
            <numerusform>Versión actual rechazada por %1 de %Ln instancia.</numerusform>
            <numerusform>Versión actual rechazada por %1 de %Ln instancias.</numerusform>
        </translation>
    </message>
    <message>
        <source>Correct the configuration, or undo the change.</source>
        <translation>Corrija la configuración o deshaga el cambio.</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>rechazada</translation>
    </message>
    <message numerus="yes">
        <source>An outdated version runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>Hay una versión desactualizada en %1 de %Ln instancia.</numerusform>
            <numerusform>Hay una versión desactualizada en %1 de %Ln instancias.</numerusform>
        </translation>
    </message>
    <message>
        <source>See the logs of these instances.</source>
        <translation>Consulte los registros de esas instancias.</translation>
    </message>
    <message>
        <source>old version</source>
        <translation>versión antigua</translation>
    </message>
    <message>
        <source>A rollout is in step %1 of %2.</source>
        <translation>Hay un despliegue en el paso %1 de %2.</translation>
    </message>
    <message>
        <source>Follow its progress, or abort it.</source>
        <translation>Siga su progreso o abórtelo.</translation>
    </message>
    <message>
        <source>rolling out</source>
        <translation>desplegando</translation>
    </message>
    <message>
        <source>A rollout is waiting for approval (%1 of %2).</source>
        <translation>Un despliegue espera aprobación (%1 de %2).</translation>
    </message>
    <message>
        <source>needs approval</source>
        <translation>por aprobar</translation>
    </message>
    <message>
        <source>A rollout is waiting to start.</source>
        <translation>Un despliegue espera para comenzar.</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>en espera</translation>
    </message>
    <message>
        <source>The rollout was rolled back.</source>
        <translation>El despliegue se revirtió.</translation>
    </message>
    <message>
        <source>Fix the cause, and roll the change out again.</source>
        <translation>Corrija la causa y vuelva a desplegar el cambio.</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>revertido</translation>
    </message>
    <message>
        <source>Review the change in the history.</source>
        <translation>Revise el cambio en el historial.</translation>
    </message>
    <message>
        <source>emergency</source>
        <translation>emergencia</translation>
    </message>
    <message>
        <source>Check that the nodes are running and can reach each other.</source>
        <translation>Compruebe que los nodos están en ejecución y se comunican entre sí.</translation>
    </message>
    <message>
        <source>Check the free disk space and the node&apos;s log.</source>
        <translation>Compruebe el espacio libre en disco y el registro del nodo.</translation>
    </message>
    <message>
        <source>The node is dead.</source>
        <translation>El nodo está muerto.</translation>
    </message>
    <message>
        <source>Start it again, or remove it from the cluster.</source>
        <translation>Vuelva a iniciarlo o quítelo del clúster.</translation>
    </message>
    <message>
        <source>The node has been silent for longer than usual.</source>
        <translation>El nodo lleva en silencio más de lo habitual.</translation>
    </message>
    <message>
        <source>The node is cut off from the majority.</source>
        <translation>El nodo está aislado de la mayoría.</translation>
    </message>
    <message>
        <source>The node may lack recent changes.</source>
        <translation>Al nodo pueden faltarle cambios recientes.</translation>
    </message>
    <message>
        <source>There is no leader, so web-hooks and rollouts are paused.</source>
        <translation>No hay líder, así que los web-hooks y los despliegues están en pausa.</translation>
    </message>
    <message>
        <source>The node cannot write to its disk.</source>
        <translation>El nodo no puede escribir en su disco.</translation>
    </message>
    <message>
        <source>The node&apos;s data file is damaged.</source>
        <translation>El archivo de datos del nodo está dañado.</translation>
    </message>
    <message>
        <source>Read the node&apos;s log before you stop it.</source>
        <translation>Lea el registro del nodo antes de detenerlo.</translation>
    </message>
    <message>
        <source>The node&apos;s disk is nearly full.</source>
        <translation>El disco del nodo está casi lleno.</translation>
    </message>
    <message>
        <source>The last backup has failed or is too old.</source>
        <translation>La última copia de seguridad falló o es demasiado antigua.</translation>
    </message>
    <message>
        <source>The node uses more than 60 % of its memory.</source>
        <translation>El nodo usa más del 60 % de su memoria.</translation>
    </message>
    <message>
        <source>The data uses more than 80 % of --max-storage.</source>
        <translation>Los datos ocupan más del 80 % de --max-storage.</translation>
    </message>
    <message>
        <source>Delete data, or raise the limit.</source>
        <translation>Elimine datos o aumente el límite.</translation>
    </message>
    <message>
        <source>The node&apos;s clock is wrong.</source>
        <translation>El reloj del nodo está desajustado.</translation>
    </message>
    <message>
        <source>Synchronize the clocks with NTP.</source>
        <translation>Sincronice los relojes con NTP.</translation>
    </message>
    <message>
        <source>The node lacks a key that secrets are encrypted with.</source>
        <translation>Al nodo le falta una clave con la que se cifraron secretos.</translation>
    </message>
    <message>
        <source>Give all nodes the same keys.</source>
        <translation>Dé las mismas claves a todos los nodos.</translation>
    </message>
    <message>
        <source>The certificate expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>El certificado caducó el %1.</translation>
    </message>
    <message>
        <source>The certificate expires on %1.</source>
        <translation>El certificado caduca el %1.</translation>
    </message>
    <message>
        <source>Renew the certificate.</source>
        <translation>Renueve el certificado.</translation>
    </message>
    <message>
        <source>The nodes run different releases: %1.</source>
        <translation>Los nodos ejecutan versiones distintas: %1.</translation>
    </message>
    <message>
        <source>Finish the upgrade.</source>
        <translation>Termine la actualización.</translation>
    </message>
    <message>
        <source>This voter is absent.</source>
        <translation>Este nodo votante está ausente.</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over with nesoi voters set.</source>
        <translation>Inícielo o transfiera su voto con nesoi voters set.</translation>
    </message>
    <message>
        <source>There are too few voters, or their change is stuck.</source>
        <translation>Hay muy pocos nodos votantes, o su cambio está bloqueado.</translation>
    </message>
    <message>
        <source>Start the missing nodes, and run nesoi voters set.</source>
        <translation>Inicie los nodos que faltan y ejecute nesoi voters set.</translation>
    </message>
    <message>
        <source>The cluster is open: anyone who can reach a node can read and change everything.</source>
        <translation>El clúster está abierto: quien llegue a un nodo puede leerlo y modificarlo todo.</translation>
    </message>
    <message>
        <source>Give the nodes a cluster key.</source>
        <translation>Dé a los nodos una clave de clúster.</translation>
    </message>
    <message>
        <source>All is well.</source>
        <translation>Todo va bien.</translation>
    </message>
    <message>
        <source>Waiting for the current status…</source>
        <translation>Esperando el estado actual…</translation>
    </message>
    <message>
        <source>The status could not be read. %1</source>
        <translation>No se pudo leer el estado. %1</translation>
    </message>
    <message>
        <source>This node is too old to report problems. Upgrade it to release 0.3.0 or later.</source>
        <translation>Este nodo es demasiado antiguo para informar de problemas. Actualícelo a la versión 0.3.0 o posterior.</translation>
    </message>
    <message>
        <source>The status is incomplete. %1</source>
        <translation>El estado está incompleto. %1</translation>
    </message>
    <message>
        <source>Your token does not have permission to read everything.</source>
        <translation>Su token no tiene permiso para leerlo todo.</translation>
    </message>
    <message>
        <source>Only the most severe entries are shown.</source>
        <translation>Solo se muestran las entradas más graves.</translation>
    </message>
    <message>
        <source>Without a leader, the state of web-hooks is unknown.</source>
        <translation>Sin líder, se desconoce el estado de los web-hooks.</translation>
    </message>
    <message>
        <source>A node has not reported its state.</source>
        <translation>Un nodo no ha informado de su estado.</translation>
    </message>
    <message>
        <source>The node has left the cluster.</source>
        <translation>El nodo ha abandonado el clúster.</translation>
    </message>
    <message>
        <source>Start it again if it is still needed.</source>
        <translation>Vuelva a iniciarlo si todavía se necesita.</translation>
    </message>
    <message>
        <source>%1 of %2 healthy</source>
        <extracomment>%1 and %2: numbers of instances of a service.</extracomment>
        <translation>%1 de %2 sanas</translation>
    </message>
    <message>
        <source>Review that change, and undo it if it is the cause.</source>
        <translation>Revise ese cambio y deshágalo si es la causa.</translation>
    </message>
    <message>
        <source>If this is not intended, see the logs of its instances and the recent changes.</source>
        <translation>Si no es intencionado, vea los registros de sus instancias y los cambios recientes.</translation>
    </message>
    <message>
        <source>gone</source>
        <extracomment>State of a service whose last host was deleted.</extracomment>
        <translation>desaparecido</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) out of service.</source>
        <translation>
            <numerusform>%1 de %Ln host fuera de servicio.</numerusform>
            <numerusform>%1 de %Ln hosts fuera de servicio.</numerusform>
        </translation>
    </message>
    <message>
        <source>Put them back in service when they are ready.</source>
        <translation>Vuelva a ponerlos en servicio cuando estén listos.</translation>
    </message>
    <message>
        <source>The service is below its floor, so clients also get expired hosts (alive: %1, held: %2).</source>
        <extracomment>The floor is the smallest share of a service&apos;s hosts that must be alive.</extracomment>
        <translation>El servicio está bajo su mínimo, así que los clientes también reciben hosts caducados (activos: %1, retenidos: %2).</translation>
    </message>
    <message>
        <source>below its floor</source>
        <translation>bajo su mínimo</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) expired because of refused tokens, such as “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>
            <numerusform>%Ln host caducó porque se rechaza su token «%1».</numerusform>
            <numerusform>%Ln hosts caducaron por tokens rechazados, como «%1».</numerusform>
        </translation>
    </message>
    <message>
        <source>Extend or correct these tokens, or give the instances new ones.</source>
        <translation>Prolongue o corrija estos tokens, o dé otros nuevos a las instancias.</translation>
    </message>
    <message>
        <source>The policy was deleted, so its rules no longer apply.</source>
        <translation>La política se eliminó, así que sus reglas ya no se aplican.</translation>
    </message>
    <message>
        <source>If this is not intended, undo the deletion.</source>
        <translation>Si no es intencionado, deshaga la eliminación.</translation>
    </message>
    <message>
        <source>Its version of the secret “%1” was destroyed, so no new instance can start.</source>
        <translation>Su versión del secreto «%1» se destruyó, así que no puede iniciarse ninguna instancia nueva.</translation>
    </message>
    <message>
        <source>Roll out another version of the secret.</source>
        <translation>Despliegue otra versión del secreto.</translation>
    </message>
    <message numerus="yes">
        <source>A version that the restored backup lacks runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>Una versión que falta en la copia restaurada se ejecuta en %1 de %Ln instancia.</numerusform>
            <numerusform>Una versión que falta en la copia restaurada se ejecuta en %1 de %Ln instancias.</numerusform>
        </translation>
    </message>
    <message>
        <source>Roll that configuration out again, because new instances cannot get it.</source>
        <translation>Despliegue de nuevo esa configuración, porque las instancias nuevas no pueden obtenerla.</translation>
    </message>
    <message numerus="yes">
        <source>The application was deleted, but is still used by %Ln instance(s).</source>
        <translation>
            <numerusform>La aplicación se eliminó, pero aún la usa %Ln instancia.</numerusform>
            <numerusform>La aplicación se eliminó, pero aún la usan %Ln instancias.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Patches are ignored by %Ln instance(s) with an older nesoi.</source>
        <translation>
            <numerusform>%Ln instancia con un nesoi antiguo ignora los parches.</numerusform>
            <numerusform>%Ln instancias con un nesoi antiguo ignoran los parches.</numerusform>
        </translation>
    </message>
    <message>
        <source>Upgrade nesoi on these hosts.</source>
        <translation>Actualice nesoi en estos hosts.</translation>
    </message>
    <message>
        <source>The last change was reverted, because most instances had refused it.</source>
        <translation>El último cambio se revirtió porque la mayoría de las instancias lo rechazó.</translation>
    </message>
    <message>
        <source>reverted</source>
        <translation>revertida</translation>
    </message>
    <message>
        <source>The refused version cannot be reverted automatically.</source>
        <translation>La versión rechazada no se puede revertir automáticamente.</translation>
    </message>
    <message>
        <source>untested</source>
        <translation>sin probar</translation>
    </message>
    <message>
        <source>A proposed change could not start. %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>Un cambio propuesto no pudo iniciarse. %1</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>sin iniciar</translation>
    </message>
    <message>
        <source>Your proposal was rejected.</source>
        <translation>Su propuesta fue denegada.</translation>
    </message>
    <message>
        <source>Edit the change, and propose it again.</source>
        <translation>Edite el cambio y propóngalo de nuevo.</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>denegada</translation>
    </message>
    <message>
        <source>An emergency write or an urgent rollout bypassed the policy.</source>
        <translation>Una escritura de emergencia o un despliegue urgente omitió la política.</translation>
    </message>
    <message>
        <source>A rollout is running, or a proposal is waiting.</source>
        <translation>Hay un despliegue en curso o una propuesta pendiente.</translation>
    </message>
    <message>
        <source>The previous version violates the schema.</source>
        <translation>La versión anterior incumple el esquema.</translation>
    </message>
    <message>
        <source>The previous version needs a secret that was destroyed.</source>
        <translation>La versión anterior necesita un secreto que se destruyó.</translation>
    </message>
    <message>
        <source>The history does not have the previous version.</source>
        <translation>El historial no tiene la versión anterior.</translation>
    </message>
    <message>
        <source>Most instances do not run the previous version.</source>
        <translation>La mayoría de las instancias no ejecuta la versión anterior.</translation>
    </message>
    <message>
        <source>The refused version is a revert itself.</source>
        <translation>La versión rechazada ya es una reversión.</translation>
    </message>
    <message>
        <source>Another application was refused with it, and cannot be reverted.</source>
        <translation>Con ella se rechazó otra aplicación, que no se puede revertir.</translation>
    </message>
    <message>
        <source>The node has no keys of a trusted issuer, so sign-ins with its JWTs fail.</source>
        <translation>El nodo no tiene las claves de un emisor de confianza, así que fallan los inicios de sesión con sus JWT.</translation>
    </message>
    <message>
        <source>See the node&apos;s log for the issuer and the cause.</source>
        <translation>Vea el emisor y la causa en el registro del nodo.</translation>
    </message>
    <message>
        <source>A person other than its author must review and approve it.</source>
        <translation>Debe revisarlo y aprobarlo una persona distinta de su autor.</translation>
    </message>
    <message>
        <source>Host names that several instances use: %1.</source>
        <translation>Nombres de host que usan varias instancias: %1.</translation>
    </message>
    <message>
        <source>Give each instance its own name.</source>
        <translation>Asigne a cada instancia su propio nombre.</translation>
    </message>
    <message>
        <source>Instances whose reload keeps failing: %1.</source>
        <translation>Instancias cuya recarga sigue fallando: %1.</translation>
    </message>
    <message>
        <source>Instances that cannot render a template: %1.</source>
        <translation>Instancias que no pueden procesar una plantilla: %1.</translation>
    </message>
    <message>
        <source>Instances whose file was edited or deleted outside of Nesoi: %1.</source>
        <translation>Instancias cuyo archivo se editó o eliminó fuera de Nesoi: %1.</translation>
    </message>
    <message>
        <source>Instances whose health keeps changing: %1.</source>
        <translation>Instancias cuyo estado de salud cambia continuamente: %1.</translation>
    </message>
    <message>
        <source>Instances that are waiting for their configuration: %1.</source>
        <translation>Instancias que esperan su configuración: %1.</translation>
    </message>
    <message>
        <source>The current version failed on the first instances, so it is held back from the others.</source>
        <translation>La versión actual falló en las primeras instancias, por lo que no se entrega a las demás.</translation>
    </message>
    <message>
        <source>Hosts are missing since the restore (returned: %1, in the backup: %2).</source>
        <translation>Faltan hosts desde la restauración (han vuelto: %1, en la copia de seguridad: %2).</translation>
    </message>
    <message>
        <source>If the tokens of the instances are newer than the backup, issue them again.</source>
        <translation>Si los tokens de las instancias son posteriores a la copia de seguridad, vuelva a emitirlos.</translation>
    </message>
    <message>
        <source>The service has lost its master %1.</source>
        <extracomment>%1: path of a host.</extracomment>
        <translation>El servicio ha perdido su maestro %1.</translation>
    </message>
    <message>
        <source>Bring that host back, or make another one the master.</source>
        <translation>Recupere ese host o convierta otro en maestro.</translation>
    </message>
    <message>
        <source>The node&apos;s disk is slow.</source>
        <translation>El disco del nodo es lento.</translation>
    </message>
    <message>
        <source>Check the disk and what else uses it.</source>
        <translation>Compruebe el disco y qué más lo utiliza.</translation>
    </message>
    <message>
        <source>A change was stored untested for some or all instances.</source>
        <translation>Se guardó un cambio sin probar para algunas instancias o para todas.</translation>
    </message>
    <message>
        <source>The cluster was restored from a backup, so revoked tokens and destroyed secrets may be back.</source>
        <translation>El clúster se restauró desde una copia de seguridad, por lo que pueden haber vuelto tokens revocados y secretos destruidos.</translation>
    </message>
    <message>
        <source>Revoke, rotate or destroy them again. Then acknowledge this warning.</source>
        <translation>Vuelva a revocarlos, rotarlos o destruirlos. Después, confirme esta advertencia.</translation>
    </message>
    <message>
        <source>Undo the deletion of %1, or stop these instances.</source>
        <translation>Deshaga la eliminación de %1 o detenga estas instancias.</translation>
    </message>
    <message>
        <source>Create %1, or correct --app of these instances.</source>
        <translation>Cree %1 o corrija --app en estas instancias.</translation>
    </message>
    <message>
        <source>See the logs of these instances to find out why they wait for %1.</source>
        <translation>Consulte los registros de estas instancias para saber por qué esperan a %1.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln delivery attempt(s) to a web-hook failed.</source>
        <translation>
            <numerusform>Ha fallado %Ln intento de entrega a un web-hook.</numerusform>
            <numerusform>Han fallado %Ln intentos de entrega a un web-hook.</numerusform>
        </translation>
    </message>
    <message>
        <source>The health of its instances is unknown, because this node is too old.</source>
        <translation>Se desconoce el estado de sus instancias porque este nodo es demasiado antiguo.</translation>
    </message>
    <message>
        <source>The version had been healthy, so it gets a second trial.</source>
        <translation>La versión había funcionado bien, así que recibe un segundo intento.</translation>
    </message>
    <message>
        <source>No instance is in service.</source>
        <translation>Ninguna instancia está en servicio.</translation>
    </message>
    <message>
        <source>Check the disks and the permissions on these hosts.</source>
        <translation>Compruebe los discos y los permisos de esos hosts.</translation>
    </message>
    <message>
        <source>Check that the tokens of these instances may read the application and its secrets.</source>
        <translation>Compruebe que los tokens de esas instancias pueden leer la aplicación y sus secretos.</translation>
    </message>
    <message>
        <source>Instances have refused a recent version, and no later one has passed yet.</source>
        <translation>Algunas instancias rechazaron una versión reciente y ninguna posterior ha superado aún la prueba.</translation>
    </message>
    <message>
        <source>None of them is in a service that counts under the policy.</source>
        <translation>Ninguna pertenece a un servicio que cuente según la política.</translation>
    </message>
    <message>
        <source>The application does not exist, but instances use it.</source>
        <translation>La aplicación no existe, pero hay instancias que la usan.</translation>
    </message>
    <message>
        <source>Restore a backup, or create the application again.</source>
        <translation>Restaure una copia de seguridad o vuelva a crear la aplicación.</translation>
    </message>
    <message>
        <source>The instances change in turns. If this lasts, see their logs.</source>
        <translation>Las instancias cambian por turnos. Si esto se prolonga, consulte sus registros.</translation>
    </message>
    <message>
        <source>Check the disk and the permissions on that host, and roll the change out again.</source>
        <translation>Compruebe el disco y los permisos de ese host, y vuelva a desplegar el cambio.</translation>
    </message>
    <message>
        <source>The next reload or restart discards the edit, so store it in Nesoi first. If the program rewrites its own file, use --keep-edits, or remove that file from the application if that is a folder. An edited file that has left a folder stays until you delete it.</source>
        <translation>La próxima recarga o el próximo reinicio descarta la edición, así que guárdela antes en Nesoi. Si el programa reescribe su propio archivo, use --keep-edits, o quite ese archivo de la aplicación si esta es una carpeta. Un archivo editado que ya no forma parte de una carpeta permanece hasta que lo elimine.</translation>
    </message>
    <message>
        <source>If the program is only slow to start, give the rollout a longer timeout (--timeout), or use nesoi run --start-timeout.</source>
        <extracomment>After a rollback. The words with dashes are options, and &quot;nesoi run&quot; is a command.</extracomment>
        <translation>Si el programa solo tarda en arrancar, dé al despliegue un tiempo límite mayor (--timeout) o use nesoi run --start-timeout.</translation>
    </message>
    <message>
        <source>Instances that cannot write the file with the current version: %1.</source>
        <extracomment>%1: a number.</extracomment>
        <translation>Instancias que no pueden escribir el archivo con la versión actual: %1.</translation>
    </message>
    <message>
        <source>No instance serves, because all are restarting or starting.</source>
        <translation>Ninguna instancia está en servicio porque todas se están iniciando o reiniciando.</translation>
    </message>
    <message>
        <source>If this lasts, see the logs of the instances.</source>
        <translation>Si esto se prolonga, consulte los registros de las instancias.</translation>
    </message>
    <message>
        <source>Check the services that the instances depend on, and see their logs. Nesoi tries that change by itself, and keeps it if it helps.</source>
        <translation>Compruebe los servicios de los que dependen las instancias y consulte los registros de estas. Nesoi prueba ese cambio por sí mismo y lo conserva si ayuda.</translation>
    </message>
    <message>
        <source>Nesoi withholds a change of %1 from failing instances.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi retiene un cambio de %1 y no lo entrega a instancias que fallan.</translation>
    </message>
    <message>
        <source>Nesoi tries a change of %1, because the earlier version does not work.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi prueba un cambio de %1 porque la versión anterior no funciona.</translation>
    </message>
    <message>
        <source>Nesoi has returned instances to the earlier version of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi ha devuelto instancias a la versión anterior de %1.</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for new hosts in a template.</source>
        <translation>Nesoi ha reiniciado o recargado instancias por nuevos hosts en una plantilla.</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for a change of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi ha reiniciado o recargado instancias por un cambio de %1.</translation>
    </message>
    <message>
        <source>A change was overwritten by a write that had not seen it.</source>
        <translation>Un cambio fue sobrescrito por una escritura que no lo conocía.</translation>
    </message>
    <message>
        <source>Open it in the history, and make it again. If it is not needed, acknowledge this entry.</source>
        <translation>Ábralo en el historial y vuelva a hacerlo. Si no hace falta, confirme esta entrada.</translation>
    </message>
    <message>
        <source>Nodes are running, but cannot reach each other directly: %1.</source>
        <extracomment>%1: pairs of addresses.</extracomment>
        <translation>Hay nodos en marcha que no pueden comunicarse directamente: %1.</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between them. Allow UDP and TCP in both directions.</source>
        <translation>Compruebe la red y los cortafuegos entre ellos. Permita UDP y TCP en ambos sentidos.</translation>
    </message>
    <message>
        <source>Stored timestamps lie in the future, up to %1. Until then, further changes of these resources get wrong times, too.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Hay marcas de tiempo guardadas que están en el futuro, hasta el %1. Hasta entonces, los nuevos cambios de estos recursos también reciben horas erróneas.</translation>
    </message>
    <message>
        <source>Check the clocks of all nodes. If they are right, this ends by itself at that time.</source>
        <translation>Compruebe los relojes de todos los nodos. Si son correctos, esto terminará solo en ese momento.</translation>
    </message>
    <message>
        <source>The connected node sees no majority, so it may be the one that is cut off. Check the network, and whether the other nodes are running.</source>
        <translation>El nodo conectado no ve una mayoría, así que puede que el aislado sea él. Compruebe la red y si los demás nodos están en marcha.</translation>
    </message>
    <message>
        <source>If it has lost its vote through nesoi voters set --force, it must stay off, or it could form a second majority. Otherwise, start it again or remove it.</source>
        <translation>Si perdió su voto por nesoi voters set --force, debe seguir apagado, o podría formar una segunda mayoría. Si no, vuelva a iniciarlo o quítelo.</translation>
    </message>
    <message>
        <source>The deletion of the application was overwritten by a write that had not seen it.</source>
        <translation>La eliminación de la aplicación fue sobrescrita por una escritura que no la conocía.</translation>
    </message>
    <message>
        <source>Delete the application again, or acknowledge this entry to keep it.</source>
        <translation>Vuelva a eliminar la aplicación o confirme esta entrada para conservarla.</translation>
    </message>
    <message>
        <source>A change was overwritten by a deletion that had not seen it.</source>
        <translation>Un cambio fue sobrescrito por una eliminación que no lo conocía.</translation>
    </message>
    <message>
        <source>Restore that version from the history, or acknowledge this entry.</source>
        <translation>Restaure esa versión desde el historial o confirme esta entrada.</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over to another node.</source>
        <translation>Inícielo o transfiera su voto a otro nodo.</translation>
    </message>
    <message>
        <source>The node is running, but cut off.</source>
        <translation>El nodo está en marcha, pero aislado.</translation>
    </message>
    <message>
        <source>The node is running and sees a majority, but the connected node cannot reach it.</source>
        <translation>El nodo está en marcha y ve una mayoría, pero el nodo conectado no lo alcanza.</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between the nodes.</source>
        <translation>Compruebe la red y los cortafuegos entre los nodos.</translation>
    </message>
    <message>
        <source>Site %1 has no live instance.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>El sitio %1 no tiene ninguna instancia activa.</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>Estos sitios no tienen ninguna instancia activa: %1.</translation>
    </message>
    <message>
        <source>Check the machines there, and their connection to the nodes.</source>
        <translation>Compruebe las máquinas de allí y su conexión con los nodos.</translation>
    </message>
    <message>
        <source>site lost</source>
        <extracomment>State of a service that has no live instance in a site, such as a data centre.</extracomment>
        <translation>sitio perdido</translation>
    </message>
    <message>
        <source>A change of %1 may be the cause.</source>
        <extracomment>%1: path of an application. %2: a text such as &quot;just now&quot; or &quot;3 min ago&quot;.</extracomment>
        <translation>Un cambio de %1 puede ser la causa.</translation>
    </message>
    <message>
        <source>%1 was changed %2.</source>
        <translation>%1 se cambió %2.</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusWatch</name>
    <message>
        <source>The response of the node is invalid.</source>
        <translation>La respuesta del nodo no es válida.</translation>
    </message>
</context>
<context>
    <name>nesoi::StoreDialog</name>
    <message>
        <source>Enter a text in UTF-8 of at most 64 KiB. Encode binary data, for example with base64.</source>
        <translation>Introduzca un texto en UTF-8 de 64 KiB como máximo. Codifique los datos binarios, por ejemplo con base64.</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valor</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Mostrar</translation>
    </message>
    <message>
        <source>From File…</source>
        <translation>Desde archivo…</translation>
    </message>
    <message>
        <source>You can paste several lines. A final line break is left out.</source>
        <translation>Puede pegar varias líneas. Se omite el salto de línea final.</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>¿Descartar lo que ha introducido?</translation>
    </message>
</context>
<context>
    <name>nesoi::SubjectField</name>
    <message>
        <source>There is no application %1 yet: the web-hook waits for it.</source>
        <translation>Aún no existe la aplicación %1: el web-hook la espera.</translation>
    </message>
    <message>
        <source>There is no service %1 yet: the web-hook waits for it.</source>
        <translation>Aún no existe el servicio %1: el web-hook lo espera.</translation>
    </message>
    <message>
        <source>&amp;Watches</source>
        <extracomment>Label of a field: the application or service that a web-hook watches.</extracomment>
        <translation>&amp;Observa</translation>
    </message>
    <message>
        <source>A web-hook for a prefix needs release 0.6.0 on all nodes. Upgrade them, or enter one application.</source>
        <translation>Un web-hook para un prefijo necesita la versión 0.6.0 en todos los nodos. Actualícelos o escriba una sola aplicación.</translation>
    </message>
    <message>
        <source>Enter /app/NAME for an application, /app/PREFIX* for several, or /srv/NAME for a service.</source>
        <extracomment>Keep &quot;/app/&quot; and &quot;/srv/&quot; as they are. NAME and PREFIX may be translated.</extracomment>
        <translation>Escriba /app/NOMBRE para una aplicación, /app/PREFIJO* para varias o /srv/NOMBRE para un servicio.</translation>
    </message>
</context>
<context>
    <name>nesoi::ThemeMenu</name>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the theme of the desktop.</extracomment>
        <translation>&amp;Seguir al sistema</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <extracomment>Theme with dark text on a light background.</extracomment>
        <translation>&amp;Claro</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <extracomment>Theme with light text on a dark background.</extracomment>
        <translation>&amp;Oscuro</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>&amp;Tema</translation>
    </message>
</context>
<context>
    <name>nesoi::TileList</name>
    <message numerus="yes">
        <source>and %Ln more</source>
        <extracomment>The last tile stands for the nodes or applications that have no tile of their own.</extracomment>
        <translation>
            <numerusform>y %Ln más</numerusform>
            <numerusform>y %Ln más</numerusform>
        </translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>Mostrar todo</translation>
    </message>
</context>
<context>
    <name>nesoi::TimelineView</name>
    <message>
        <source>Undo…</source>
        <translation>Deshacer…</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Restaurar…</translation>
    </message>
    <message>
        <source>History</source>
        <extracomment>Title of a tab: the changes and rollouts of an application.</extracomment>
        <translation>Historial</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenForm</name>
    <message>
        <source>Path</source>
        <translation>Ruta</translation>
    </message>
    <message>
        <source>Permission</source>
        <translation>Permiso</translation>
    </message>
    <message>
        <source>Add Rule</source>
        <translation>Añadir regla</translation>
    </message>
    <message>
        <source>Remove this rule</source>
        <translation>Quitar esta regla</translation>
    </message>
    <message>
        <source>read</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>leer</translation>
    </message>
    <message>
        <source>read and write</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>leer y escribir</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>ninguno</translation>
    </message>
    <message>
        <source>Permissions</source>
        <extracomment>Heading of a list of rules.</extracomment>
        <translation>Permisos</translation>
    </message>
    <message>
        <source>A rule also applies to everything below its path. If several rules match, the one with the longest path wins.</source>
        <translation>Una regla vale también para todo lo que hay debajo de su ruta. Si coinciden varias reglas, decide la ruta más larga.</translation>
    </message>
    <message>
        <source>Expires on</source>
        <extracomment>Check box, followed by a time.</extracomment>
        <translation>Caduca el</translation>
    </message>
    <message>
        <source>Time of expiry</source>
        <translation>Fecha de caducidad</translation>
    </message>
    <message>
        <source>store (only secrets)</source>
        <extracomment>What a token may do at a path below /secrets: store new values, but read none.</extracomment>
        <translation>guardar (solo secretos)</translation>
    </message>
    <message>
        <source>This token also has “trust” or “quota”. The form keeps them, and the Text tab shows them.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>Este token también tiene «trust» o «quota». El formulario los conserva y la pestaña Texto los muestra.</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenPresetFields</name>
    <message>
        <source>Enter the full name of an existing application.</source>
        <translation>Introduzca el nombre completo de una aplicación existente.</translation>
    </message>
    <message>
        <source>No secrets were added. %1</source>
        <extracomment>%1: a sentence.</extracomment>
        <translation>No se añadieron secretos. %1</translation>
    </message>
    <message>
        <source>Instance: runs an application</source>
        <translation>Instancia: ejecuta una aplicación</translation>
    </message>
    <message>
        <source>CI: changes an application</source>
        <translation>CI: cambia una aplicación</translation>
    </message>
    <message>
        <source>Reader: changes nothing</source>
        <translation>Lector: no cambia nada</translation>
    </message>
    <message>
        <source>On call: changes all applications and services</source>
        <translation>Guardia: cambia toda aplicación y servicio</translation>
    </message>
    <message>
        <source>Prometheus: reads metrics and hosts</source>
        <translation>Prometheus: lee métricas y hosts</translation>
    </message>
    <message>
        <source>Preset</source>
        <extracomment>A ready-made set of permissions for a token.</extracomment>
        <translation>Perfil</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Aplicación</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Servicio</translation>
    </message>
    <message>
        <source>May read the &amp;secrets that the application uses now</source>
        <translation>Puede leer los &amp;secretos que la aplicación usa ahora</translation>
    </message>
    <message>
        <source>The console knows no application with this name. Check the spelling.</source>
        <translation>La consola no conoce ninguna aplicación con este nombre. Compruebe cómo está escrito.</translation>
    </message>
</context>
<context>
    <name>nesoi::TokensPage</name>
    <message>
        <source>never</source>
        <translation>nunca</translation>
    </message>
    <message>
        <source>You use the token “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>Usa el token «%1».</translation>
    </message>
    <message>
        <source>There are no tokens yet</source>
        <translation>Todavía no hay tokens</translation>
    </message>
    <message>
        <source>Create one for each application or person. A token defines what its owner has permission to read and change.</source>
        <translation>Cree uno para cada aplicación o persona. Define lo que su titular puede leer y modificar.</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>Tokens</translation>
    </message>
    <message>
        <source>&amp;New Token…</source>
        <translation>&amp;Nuevo token…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Reglas</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Caduca</translation>
    </message>
    <message>
        <source>secret revoked</source>
        <extracomment>State of a token, in place of the time at which it expires.</extracomment>
        <translation>secreto revocado</translation>
    </message>
    <message>
        <source>This token cannot be used. Delete it, or save a change to get a new secret.</source>
        <translation>Nadie puede usar este token. Elimínelo o guarde un cambio para obtener un secreto nuevo.</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>Rotar…</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>Rotar %1</translation>
    </message>
    <message>
        <source>Overlap in minutes</source>
        <translation>Solapamiento en minutos</translation>
    </message>
    <message>
        <source>The token gets a new secret. The previous one stays valid for this time, so that its users can switch. After a leak, enter 0.</source>
        <translation>El token recibe un nuevo secreto. El anterior sigue siendo válido durante este tiempo, para que sus usuarios puedan cambiarlo. Tras una filtración, introduzca 0.</translation>
    </message>
    <message>
        <source>Rotate</source>
        <translation>Rotar</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>caducado</translation>
    </message>
</context>
<context>
    <name>nesoi::UnsavedGuard</name>
    <message>
        <source>Unsaved Changes</source>
        <translation>Cambios sin guardar</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) were not saved. Discard them?</source>
        <translation>
            <numerusform>%n cambio no se ha guardado. ¿Descartarlo?</numerusform>
            <numerusform>%n cambios no se han guardado. ¿Descartarlos?</numerusform>
        </translation>
    </message>
    <message>
        <source>Keep &amp;Editing</source>
        <extracomment>Button: closes this question, so that the user can save the changes.</extracomment>
        <translation>Seguir &amp;editando</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <extracomment>Button: discards the unsaved changes.</extracomment>
        <translation>&amp;Descartar los cambios</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionDiff</name>
    <message>
        <source>The difference is not known: the history does not have the earlier version.</source>
        <translation>No se conoce la diferencia: el historial no tiene la versión anterior.</translation>
    </message>
    <message>
        <source>The difference is not known. %1</source>
        <translation>No se conoce la diferencia. %1</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionList</name>
    <message>
        <source>Changes</source>
        <translation>Cambios</translation>
    </message>
    <message>
        <source>The history could not be read. %1</source>
        <translation>No se pudo leer el historial. %1</translation>
    </message>
    <message numerus="yes">
        <source>Reading the history: %Ln change(s) so far…</source>
        <translation>
            <numerusform>Leyendo el historial: %Ln cambio hasta ahora…</numerusform>
            <numerusform>Leyendo el historial: %Ln cambios hasta ahora…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Only the newest %Ln change(s) have been read.</source>
        <translation>
            <numerusform>Solo se ha leído %Ln cambio, el más reciente.</numerusform>
            <numerusform>Solo se han leído los %Ln cambios más recientes.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln change(s).</source>
        <extracomment>%1: the number of changes that the filter leaves.</extracomment>
        <translation>
            <numerusform>%1 de %Ln cambio.</numerusform>
            <numerusform>%1 de %Ln cambios.</numerusform>
        </translation>
    </message>
    <message>
        <source>The history has no changes here.</source>
        <translation>El historial no tiene cambios aquí.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s).</source>
        <translation>
            <numerusform>%Ln cambio.</numerusform>
            <numerusform>%Ln cambios.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The history has %Ln gap(s): some versions are not kept.</source>
        <translation>
            <numerusform>El historial tiene %Ln laguna: algunas versiones no se conservan.</numerusform>
            <numerusform>El historial tiene %Ln lagunas: algunas versiones no se conservan.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln node(s) cannot be reached, and may have more changes.</source>
        <translation>
            <numerusform>%Ln nodo no es accesible y puede tener más cambios.</numerusform>
            <numerusform>%Ln nodos no son accesibles y pueden tener más cambios.</numerusform>
        </translation>
    </message>
    <message>
        <source>The node reports that some versions are missing.</source>
        <translation>El nodo indica que faltan algunas versiones.</translation>
    </message>
    <message>
        <source>This node is too old to list changed keys and rollouts.</source>
        <translation>Este nodo es demasiado antiguo para listar claves cambiadas y despliegues.</translation>
    </message>
    <message>
        <source>Changes of hosts are left out.</source>
        <translation>Se omiten los cambios de hosts.</translation>
    </message>
    <message numerus="yes">
        <source>The keys of %Ln change(s) are not fully known.</source>
        <translation>
            <numerusform>No se conocen todas las claves de %Ln cambio.</numerusform>
            <numerusform>No se conocen todas las claves de %Ln cambios.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::VersionModel</name>
    <message>
        <source>%1, but overwritten</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. Another user changed it at the same time and won.</extracomment>
        <translation>%1, pero sobrescrito</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Hora</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Recurso</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Cambio</translation>
    </message>
    <message>
        <source>By</source>
        <extracomment>Title of a column: who made a change.</extracomment>
        <translation>Por</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why a change was made.</extracomment>
        <translation>Motivo</translation>
    </message>
    <message>
        <source>%1, after a gap</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. The version before is missing in the history.</extracomment>
        <translation>%1, tras una laguna</translation>
    </message>
    <message>
        <source>rollout waiting</source>
        <translation>despliegue en espera</translation>
    </message>
    <message>
        <source>rollout running</source>
        <translation>despliegue en curso</translation>
    </message>
    <message>
        <source>rollout promoted</source>
        <translation>despliegue promovido</translation>
    </message>
    <message>
        <source>rollout rolled back</source>
        <translation>despliegue revertido</translation>
    </message>
    <message>
        <source>rollout aborted</source>
        <translation>despliegue abortado</translation>
    </message>
    <message>
        <source>rollout superseded</source>
        <translation>despliegue sustituido</translation>
    </message>
    <message>
        <source>rollout rejected</source>
        <translation>despliegue denegado</translation>
    </message>
    <message>
        <source>rollout not started</source>
        <translation>despliegue no iniciado</translation>
    </message>
    <message>
        <source>stored without a trial</source>
        <translation>guardado sin prueba</translation>
    </message>
    <message>
        <source>rollout, outcome unknown</source>
        <translation>despliegue, resultado desconocido</translation>
    </message>
    <message>
        <source>(not known)</source>
        <extracomment>It is not known which keys a change has changed.</extracomment>
        <translation>(desconocidas)</translation>
    </message>
    <message>
        <source>Changed keys</source>
        <translation>Claves cambiadas</translation>
    </message>
    <message>
        <source>created</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>creado</translation>
    </message>
    <message>
        <source>changed</source>
        <extracomment>What happened to a resource: its content was changed.</extracomment>
        <translation>cambiado</translation>
    </message>
    <message>
        <source>deleted</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>eliminado</translation>
    </message>
    <message>
        <source>expired</source>
        <extracomment>What happened to a host: its last heartbeat is too long ago.</extracomment>
        <translation>caducado</translation>
    </message>
    <message>
        <source>came back</source>
        <extracomment>What happened to a host: it had expired and sent a heartbeat again.</extracomment>
        <translation>volvió</translation>
    </message>
    <message>
        <source>reverted automatically</source>
        <extracomment>What happened to an application: the cluster has brought its previous version back.</extracomment>
        <translation>revertida automáticamente</translation>
    </message>
    <message>
        <source>urgent rollout</source>
        <translation>despliegue urgente</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the short name of a version of a resource, such as 3f9c2ab.</extracomment>
        <translation>Versión</translation>
    </message>
    <message>
        <source>secret %1</source>
        <extracomment>Among the keys that a change has changed. %1: name of a secret.</extracomment>
        <translation>secreto %1</translation>
    </message>
    <message>
        <source>put back in service</source>
        <extracomment>What happened to a host.</extracomment>
        <translation>puesto de nuevo en servicio</translation>
    </message>
    <message>
        <source>taken out of service</source>
        <translation>puesto fuera de servicio</translation>
    </message>
    <message>
        <source>after %1</source>
        <extracomment>When a proposal was rejected. Only the time of the proposal is known, which is %1.</extracomment>
        <translation>después de %1</translation>
    </message>
    <message>
        <source>Proposed by %1 on %2</source>
        <extracomment>%1: name of a user. %2: a date and a time.</extracomment>
        <translation>Propuesto por %1 el %2</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionPair</name>
    <message>
        <source>%1: %2</source>
        <extracomment>A fact about a file or a secret, such as &quot;Line breaks: CRLF&quot;.</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>The file is empty.</source>
        <translation>El archivo está vacío.</translation>
    </message>
    <message>
        <source>%1 (added)</source>
        <extracomment>%1: path of a file in a folder.</extracomment>
        <translation>%1 (añadido)</translation>
    </message>
    <message>
        <source>%1 (changed)</source>
        <translation>%1 (modificado)</translation>
    </message>
    <message>
        <source>%1 (removed)</source>
        <translation>%1 (quitado)</translation>
    </message>
    <message>
        <source>Patch for %1: %2</source>
        <extracomment>%1: name of a host or a label. %2: such as &quot;site.conf (changed)&quot;.</extracomment>
        <translation>Parche para %1: %2</translation>
    </message>
    <message>
        <source>The patch removes this file.</source>
        <translation>El parche quita este archivo.</translation>
    </message>
    <message>
        <source>Spelling of the patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>Escritura del parche para %1</translation>
    </message>
    <message>
        <source>Version of the secret %1</source>
        <extracomment>%1: name of a secret. A filter, such as &quot;url&quot;, escapes its value.</extracomment>
        <translation>Versión del secreto %1</translation>
    </message>
    <message>
        <source>Filter for the secret %1</source>
        <translation>Filtro para el secreto %1</translation>
    </message>
    <message>
        <source>Values that differ from the file</source>
        <translation>Valores que difieren del archivo</translation>
    </message>
    <message>
        <source>Encoding of the file</source>
        <translation>Codificación del archivo</translation>
    </message>
    <message>
        <source>Line break at the end</source>
        <translation>Salto de línea final</translation>
    </message>
    <message>
        <source>Line breaks</source>
        <translation>Saltos de línea</translation>
    </message>
    <message>
        <source>Format of the file</source>
        <translation>Formato del archivo</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>sí</translation>
    </message>
    <message>
        <source>no</source>
        <translation>no</translation>
    </message>
    <message>
        <source>Other fields of the document</source>
        <translation>Otros campos del documento</translation>
    </message>
</context>
<context>
    <name>nesoi::WelcomePage</name>
    <message>
        <source>Welcome to Nesoi</source>
        <translation>Le damos la bienvenida a Nesoi</translation>
    </message>
    <message>
        <source>Connect to any node of your cluster. The console discovers the other nodes automatically.</source>
        <translation>Conéctese a cualquier nodo de su clúster. La consola descubre los demás nodos automáticamente.</translation>
    </message>
    <message>
        <source>A&amp;ddress of a node</source>
        <translation>&amp;Dirección de un nodo</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>&amp;Conectar</translation>
    </message>
    <message>
        <source>Your connections</source>
        <translation>Sus conexiones</translation>
    </message>
    <message>
        <source>&amp;Manage connections…</source>
        <extracomment>Button: opens the list of saved connections.</extracomment>
        <translation>&amp;Gestionar conexiones…</translation>
    </message>
    <message>
        <source>No cluster yet?</source>
        <translation>¿Aún no tiene clúster?</translation>
    </message>
    <message>
        <source>Command that starts a cluster</source>
        <translation>Orden que inicia un clúster</translation>
    </message>
    <message>
        <source>C&amp;opy</source>
        <extracomment>Button: copies a command to the clipboard.</extracomment>
        <translation>C&amp;opiar</translation>
    </message>
    <message>
        <source>&amp;Import a context file…</source>
        <extracomment>Button: opens a file with the addresses, the CA and a token of a cluster.</extracomment>
        <translation>Importar un conte&amp;xto…</translation>
    </message>
    <message>
        <source>The console keeps trying to connect.</source>
        <translation>La consola sigue intentando conectarse.</translation>
    </message>
    <message>
        <source>&amp;Retry now</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>&amp;Reintentar ahora</translation>
    </message>
    <message>
        <source>To start a node on this computer, run this command. Then connect to 127.0.0.1:%1.</source>
        <extracomment>%1 is a port.</extracomment>
        <translation>Para iniciar un nodo en este equipo, ejecute esta orden. Después conéctese a 127.0.0.1:%1.</translation>
    </message>
</context>
<context>
    <name>nesoi::WindowMenus</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Archivo</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ver</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <extracomment>Menu with commands that lead to other places in the program.</extracomment>
        <translation>&amp;Ir</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>A&amp;yuda</translation>
    </message>
    <message>
        <source>&amp;Connections…</source>
        <translation>&amp;Conexiones…</translation>
    </message>
    <message>
        <source>&amp;Disconnect</source>
        <translation>&amp;Desconectar</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Salir</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>A&amp;cercar</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>A&amp;lejar</translation>
    </message>
    <message>
        <source>&amp;Normal size</source>
        <translation>Tamaño &amp;normal</translation>
    </message>
    <message>
        <source>F&amp;ind anything…</source>
        <extracomment>Opens the command palette.</extracomment>
        <translation>&amp;Buscar cualquier cosa…</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <extracomment>Returns to the previous place.</extracomment>
        <translation>&amp;Atrás</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>A&amp;delante</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>A&amp;tajos de teclado</translation>
    </message>
    <message>
        <source>&amp;About Nesoi</source>
        <translation>&amp;Acerca de Nesoi</translation>
    </message>
    <message>
        <source>New &amp;Window</source>
        <translation>Nueva &amp;ventana</translation>
    </message>
    <message>
        <source>Co&amp;mpare With…</source>
        <extracomment>Compares the cluster with another one or with a file.</extracomment>
        <translation>Co&amp;mparar con…</translation>
    </message>
    <message>
        <source>Cl&amp;ose Window</source>
        <translation>C&amp;errar ventana</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>Ce&amp;rrar sesión</translation>
    </message>
    <message>
        <source>Use Another &amp;Token…</source>
        <translation>Usar otro &amp;token…</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>&amp;Iniciar sesión…</translation>
    </message>
    <message>
        <source>Import a Context File…</source>
        <translation>Importar un archivo de contexto…</translation>
    </message>
    <message>
        <source>Undo Last Change…</source>
        <extracomment>Undoes the last change that the user has sent to the cluster.</extracomment>
        <translation>Deshacer último camb&amp;io…</translation>
    </message>
</context>
<context>
    <name>nesoi::WriteNotice</name>
    <message>
        <source>The node has accepted the change alone, without the leader.</source>
        <translation>El nodo ha aceptado el cambio por su cuenta, sin el líder.</translation>
    </message>
    <message>
        <source>A change through another node may overwrite it, so check the history later.</source>
        <translation>Un cambio a través de otro nodo puede sobrescribirlo, así que revise el historial más tarde.</translation>
    </message>
    <message>
        <source>The node has accepted the change</source>
        <translation>El nodo ha aceptado el cambio</translation>
    </message>
    <message>
        <source>Saved only on a node that is cut off</source>
        <translation>Guardado solo en un nodo aislado</translation>
    </message>
</context>
</TS>
