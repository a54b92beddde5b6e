<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="fr" sourcelanguage="en">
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
        <translation>Il n’y a encore rien. Commencez par { et }.</translation>
    </message>
    <message>
        <source>Expected a value: a string in &quot;quotes&quot;, a number, true, false, null, { } or [ ].</source>
        <translation>Une valeur est attendue ici&#xa0;: une chaîne entre &quot;guillemets&quot;, un nombre, true, false, null, { } ou [ ].</translation>
    </message>
    <message>
        <source>Expected a key in &quot;quotes&quot;.</source>
        <extracomment>The name of a member of a JSON object.</extracomment>
        <translation>Une clé entre &quot;guillemets&quot; est attendue ici.</translation>
    </message>
    <message>
        <source>Expected a colon between the key and its value.</source>
        <translation>Il faut deux-points entre la clé et sa valeur.</translation>
    </message>
    <message>
        <source>A comma or a closing bracket is missing before this.</source>
        <translation>Une virgule ou un crochet fermant manque avant ceci.</translation>
    </message>
    <message>
        <source>Remove this comma: nothing follows before the closing bracket.</source>
        <translation>Supprimez cette virgule&#xa0;: rien ne suit avant le crochet fermant.</translation>
    </message>
    <message>
        <source>This bracket does not match the last opening bracket.</source>
        <translation>Ce crochet ne correspond pas au dernier crochet ouvrant.</translation>
    </message>
    <message>
        <source>This bracket is never closed.</source>
        <translation>Ce crochet n’est jamais fermé.</translation>
    </message>
    <message>
        <source>This string has no closing quote.</source>
        <translation>Cette chaîne n’a pas de guillemet fermant.</translation>
    </message>
    <message>
        <source>Write this character as an escape sequence, such as \t for a tab.</source>
        <translation>Écrivez ce caractère sous forme d’échappement, par exemple \t pour une tabulation.</translation>
    </message>
    <message>
        <source>After a backslash, JSON allows only &quot; \ / b f n r t and u with four hexadecimal digits. Write a backslash itself as \\.</source>
        <translation>Après une barre oblique inverse, JSON n’autorise que &quot; \ / b f n r t et u suivi de quatre chiffres hexadécimaux. Écrivez \\ pour une barre oblique inverse.</translation>
    </message>
    <message>
        <source>This is not a valid JSON number. If it is a string, put it in &quot;quotes&quot;.</source>
        <translation>Ce n’est pas un nombre JSON valide. Mettez-le entre &quot;guillemets&quot; si c’est une chaîne.</translation>
    </message>
    <message>
        <source>Only the words true, false and null are valid without quotes. Put any other text in &quot;quotes&quot;.</source>
        <translation>Seuls les mots true, false et null sont valides sans guillemets. Mettez tout autre texte entre &quot;guillemets&quot;.</translation>
    </message>
    <message>
        <source>Unexpected text after the end of the JSON value.</source>
        <translation>Rien ne peut suivre ici&#xa0;: le JSON se termine avant.</translation>
    </message>
    <message>
        <source>Expected an object in braces: { }.</source>
        <translation>Un objet est attendu ici, entre accolades&#xa0;: { }.</translation>
    </message>
    <message>
        <source>This is nested too deeply.</source>
        <translation>L’imbrication est trop profonde.</translation>
    </message>
    <message>
        <source>This number has too many digits to be stored exactly. Put it in &quot;quotes&quot;.</source>
        <translation>Ce nombre a trop de chiffres pour être enregistré exactement. Mettez-le entre &quot;guillemets&quot;.</translation>
    </message>
    <message>
        <source>This key is used twice here. Choose another one.</source>
        <translation>Cette clé figure deux fois ici. Choisissez-en une autre.</translation>
    </message>
    <message>
        <source>This duration must be longer than 0 seconds, and at most 10 years.</source>
        <translation>Cette durée doit être supérieure à 0 seconde et de 10 ans au plus.</translation>
    </message>
    <message>
        <source>Expected a URL such as https://10.0.0.7:4322/nesoi, without spaces or “#”.</source>
        <translation>Une URL est attendue ici, par exemple https://10.0.0.7:4322/nesoi, sans espace ni «&#xa0;#&#xa0;».</translation>
    </message>
    <message>
        <source>A secret has 16 to 256 characters. The secret of another web-hook cannot be copied.</source>
        <translation>Un secret compte de 16 à 256 caractères. Le secret d’un autre web-hook ne peut pas être copié.</translation>
    </message>
    <message>
        <source>A rule needs the path of an application or a service, such as /app/shop, a whole collection such as /srv, or a prefix such as /app/shop*.</source>
        <translation>Une règle a besoin du chemin d’une application ou d’un service, comme /app/shop, d’une collection entière, comme /srv, ou d’un préfixe, comme /app/shop*.</translation>
    </message>
    <message>
        <source>The field “config” is missing. It must hold the configuration.</source>
        <extracomment>Do not translate the word in quotes.</extracomment>
        <translation>Le champ «&#xa0;config&#xa0;» est manquant. Il doit contenir la configuration.</translation>
    </message>
    <message>
        <source>Add the field “%1”.</source>
        <translation>Ajoutez le champ «&#xa0;%1&#xa0;».</translation>
    </message>
    <message>
        <source>This must be the name of the resource. To change it, use More → Rename.</source>
        <translation>Ce doit être le nom de la ressource. Pour le changer, utilisez Plus → Renommer.</translation>
    </message>
    <message>
        <source>Endpoints must map names to strings, such as {&quot;http&quot;: &quot;http://10.0.0.7/&quot;}.</source>
        <translation>Les points d’accès doivent associer des noms à des chaînes, par exemple {&quot;http&quot;: &quot;http://10.0.0.7/&quot;}.</translation>
    </message>
    <message>
        <source>Expected true or false.</source>
        <translation>Seul true ou false est admis ici.</translation>
    </message>
    <message>
        <source>Expected a timestamp in UTC, such as &quot;2027-01-31 12:00:00&quot;.</source>
        <translation>Un horodatage UTC est attendu ici, par exemple &quot;2027-01-31 12:00:00&quot;.</translation>
    </message>
    <message>
        <source>“config” must match the values in the application&apos;s file. Edit the file on the “Configuration” tab.</source>
        <extracomment>Do not translate &quot;config&quot;.</extracomment>
        <translation>«&#xa0;config&#xa0;» doit avoir les valeurs du fichier de l’application. Modifiez le fichier dans l’onglet «&#xa0;Configuration&#xa0;».</translation>
    </message>
    <message>
        <source>The patches in “for” need a format with keys. Remove them, or choose another format.</source>
        <extracomment>Do not translate &quot;for&quot;.</extracomment>
        <translation>Les patchs de «&#xa0;for&#xa0;» nécessitent un format avec des clés. Supprimez-les ou choisissez un autre format.</translation>
    </message>
    <message>
        <source>The file contains a character that its encoding, Latin-1, cannot represent. Remove it, or set “encoding” to utf-8 on the “Document” tab.</source>
        <extracomment>Do not translate &quot;encoding&quot;.</extracomment>
        <translation>Le fichier contient un caractère absent de son encodage, Latin-1. Supprimez-le ou réglez «&#xa0;encoding&#xa0;» sur utf-8 dans l’onglet «&#xa0;Document&#xa0;».</translation>
    </message>
    <message>
        <source>%1 To keep the text as it is, choose the format “%2”.</source>
        <extracomment>%1: a sentence that says what is wrong. %2: such as &quot;YAML&quot;.</extracomment>
        <translation>%1 Pour garder le texte tel quel, choisissez le format «&#xa0;%2&#xa0;».</translation>
    </message>
    <message>
        <source>This is %1, not JSON.</source>
        <translation>C’est du %1, pas du JSON.</translation>
    </message>
    <message>
        <source>JSON has no comments.</source>
        <translation>JSON n’admet pas de commentaires.</translation>
    </message>
    <message>
        <source>Not valid as %1: %2.</source>
        <extracomment>%1: such as &quot;YAML&quot;. %2: the cause, in English.</extracomment>
        <translation>Non valide au format %1&#xa0;: %2.</translation>
    </message>
    <message>
        <source>Schema, with the patch “%1” in “for”: %2.</source>
        <extracomment>%1: name of a patch. %2: in English, such as &quot;pool.max must be at most 100&quot;. Do not translate &quot;for&quot;.</extracomment>
        <translation>Schéma, avec le patch «&#xa0;%1&#xa0;» de «&#xa0;for&#xa0;»&#xa0;: %2.</translation>
    </message>
    <message>
        <source>Schema: %1.</source>
        <extracomment>%1: in English, such as &quot;pool.max must be at most 100&quot;.</extracomment>
        <translation>Schéma&#xa0;: %1.</translation>
    </message>
    <message>
        <source>JSON file</source>
        <extracomment>A format. It keeps comments and white space, unlike the format &quot;JSON&quot;.</extracomment>
        <translation>Fichier JSON</translation>
    </message>
    <message>
        <source>Plain text</source>
        <extracomment>A format: any text.</extracomment>
        <translation>Texte brut</translation>
    </message>
    <message>
        <source>Nesoi reads YAML 1.2. Programs that read YAML 1.1, such as Spring and PyYAML, get another value. Write strings in quotes, and numbers as plain decimals.</source>
        <translation>Nesoi lit le YAML 1.2. Les programmes qui lisent le YAML 1.1, comme Spring et PyYAML, obtiennent une autre valeur. Écrivez les chaînes entre guillemets et les nombres en simple notation décimale.</translation>
    </message>
    <message>
        <source>Nesoi and YAML 1.2 read %1, but programs that read YAML 1.1, such as Spring and PyYAML, get %2. Write strings in quotes, and numbers as plain decimals.</source>
        <extracomment>%1, %2: two values, such as 10 and 8.</extracomment>
        <translation>Nesoi et YAML 1.2 lisent %1, mais les programmes qui lisent le YAML 1.1, comme Spring et PyYAML, obtiennent %2. Écrivez les chaînes entre guillemets et les nombres en simple notation décimale.</translation>
    </message>
    <message>
        <source>A word that begins with “!” is a tag, so Nesoi reads null, and PyYAML refuses the file. Put the value in quotes.</source>
        <translation>Un mot qui commence par «&#xa0;!&#xa0;» est une balise&#xa0;: Nesoi lit donc null, et PyYAML refuse le fichier. Mettez la valeur entre guillemets.</translation>
    </message>
    <message>
        <source>This “---” adds an empty document. Nesoi reads a list of documents, but Spring ignores the empty one. Remove the line.</source>
        <translation>Ce «&#xa0;---&#xa0;» ajoute un document vide. Nesoi lit une liste de documents, mais Spring ignore celui qui est vide. Supprimez la ligne.</translation>
    </message>
    <message>
        <source>Spring can limit the document that begins here to a profile, but Nesoi always reads it. Use a separate application for each profile.</source>
        <translation>Spring peut limiter à un profil le document qui commence ici, mais Nesoi le lit toujours. Utilisez une application distincte pour chaque profil.</translation>
    </message>
    <message>
        <source>Nesoi reads one key with dots, so the schema&apos;s rules for that path do not apply. Spring reads nested keys. Write them nested.</source>
        <translation>Nesoi lit une seule clé avec des points&#xa0;: les règles du schéma pour ce chemin ne s’appliquent donc pas. Spring lit des clés imbriquées. Écrivez-les imbriquées.</translation>
    </message>
    <message>
        <source>Nesoi cuts the comment from this value, but systemd and Python&apos;s configparser keep it. Move the comment to a line of its own.</source>
        <translation>Nesoi retire le commentaire de cette valeur, mais systemd et le configparser de Python le conservent. Placez le commentaire sur sa propre ligne.</translation>
    </message>
    <message>
        <source>Nesoi keeps the “#” in this value, but the dotenv of Node.js ends the value there. Put the value in quotes.</source>
        <translation>Nesoi conserve le «&#xa0;#&#xa0;» dans cette valeur, mais le dotenv de Node.js arrête la valeur à cet endroit. Mettez la valeur entre guillemets.</translation>
    </message>
    <message>
        <source>Nesoi keeps the backticks around this value, but the dotenv of Node.js removes them. Use quotes instead.</source>
        <translation>Nesoi conserve les accents graves autour de cette valeur, mais le dotenv de Node.js les retire. Utilisez plutôt des guillemets.</translation>
    </message>
    <message>
        <source>Nesoi reads only this value of the key. Other programs also read the one in line %L1, or refuse the file.</source>
        <translation>Nesoi ne lit que cette valeur de la clé. D’autres programmes lisent aussi celle de la ligne %L1 ou refusent le fichier.</translation>
    </message>
    <message>
        <source>Nesoi merges this section with the one in line %L1. Other programs keep them apart, or refuse the file.</source>
        <translation>Nesoi fusionne cette section avec celle de la ligne %L1. D’autres programmes les gardent séparées ou refusent le fichier.</translation>
    </message>
    <message>
        <source>Nesoi keeps the backslash at the end of this line, but systemd continues the value in the next line. Write the value in one line.</source>
        <translation>Nesoi conserve la barre oblique inverse à la fin de cette ligne, mais systemd poursuit la valeur à la ligne suivante. Écrivez la valeur sur une seule ligne.</translation>
    </message>
    <message>
        <source>This line has a no-break space (U+00A0). It looks like a space, but Nesoi reads it as a part of the key or the value. Replace it with a space.</source>
        <translation>Cette ligne contient une espace insécable (U+00A0). Elle ressemble à une espace, mais Nesoi la lit comme une partie de la clé ou de la valeur. Remplacez-la par une espace.</translation>
    </message>
    <message>
        <source>Nesoi reads this file as Unicode, but Java programs may read it as Latin-1. Write the characters outside of ASCII as \uXXXX.</source>
        <translation>Nesoi lit ce fichier en Unicode, mais les programmes Java peuvent le lire en Latin-1. Écrivez les caractères hors ASCII sous la forme \uXXXX.</translation>
    </message>
    <message>
        <source>Nesoi skips the byte order mark of this file, but Java, Python&apos;s configparser and shells read it as text. Store the file without it.</source>
        <translation>Nesoi ignore l’indicateur d’ordre des octets de ce fichier, mais Java, le configparser de Python et les shells le lisent comme du texte. Enregistrez le fichier sans lui.</translation>
    </message>
    <message>
        <source>Further places of this kind: %L1.</source>
        <translation>Autres emplacements de ce type&#xa0;: %L1.</translation>
    </message>
    <message>
        <source>This change removes all keys of the configuration.</source>
        <translation>Cette modification supprime toutes les clés de la configuration.</translation>
    </message>
</context>
<context>
    <name>HookTexts</name>
    <message>
        <source>The last attempt timed out.</source>
        <translation>La dernière fois, aucune réponse n’est arrivée à temps.</translation>
    </message>
    <message>
        <source>The last attempt could not reach the receiver.</source>
        <translation>La dernière fois, le destinataire était injoignable.</translation>
    </message>
    <message>
        <source>In the last attempt, the TLS connection failed or was not trusted.</source>
        <translation>La dernière fois, la connexion TLS a échoué ou n’était pas de confiance.</translation>
    </message>
    <message>
        <source>In the last attempt, the node was not allowed to send to this address.</source>
        <extracomment>The operators of a node decide where it may send notifications.</extracomment>
        <translation>La dernière fois, le nœud n’était pas autorisé à y envoyer.</translation>
    </message>
    <message>
        <source>The last response had status %1.</source>
        <extracomment>%1: an HTTP status, such as 503.</extracomment>
        <translation>La dernière réponse avait le statut %1.</translation>
    </message>
    <message>
        <source>The next attempt is about to start.</source>
        <translation>Une nouvelle tentative est imminente.</translation>
    </message>
    <message>
        <source>Next attempt in %1.</source>
        <extracomment>When a notification is sent again. %1: a duration, such as &quot;8 s&quot;.</extracomment>
        <translation>Prochaine tentative dans %1.</translation>
    </message>
    <message>
        <source>Idle</source>
        <extracomment>State of a web-hook, as a title: nothing has been delivered to it yet.</extracomment>
        <translation>Inactif</translation>
    </message>
    <message>
        <source>Healthy</source>
        <extracomment>State of a web-hook, as a title.</extracomment>
        <translation>En bonne santé</translation>
    </message>
    <message>
        <source>Last Attempt Failed</source>
        <extracomment>State of a web-hook, as a title: a test was not received, and there is nothing else to send.</extracomment>
        <translation>Échec de la dernière tentative</translation>
    </message>
    <message>
        <source>Retrying</source>
        <extracomment>State of a web-hook, as a title: the last delivery failed and will be repeated.</extracomment>
        <translation>Nouvelle tentative</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>State of a web-hook, as a title: deliveries have failed, and nothing is sent until there is a new change.</extracomment>
        <translation>En échec</translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Title if the state of a web-hook is unknown.</extracomment>
        <translation>Livraisons</translation>
    </message>
    <message numerus="yes">
        <source>%Ln attempt(s) in a row have failed.</source>
        <extracomment>How many deliveries to a web-hook have failed in a row.</extracomment>
        <translation>
            <numerusform>%Ln tentative a échoué.</numerusform>
            <numerusform>%Ln tentatives d’affilée ont échoué.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing has been sent to this web-hook yet.</source>
        <translation>Rien ne lui a encore été envoyé.</translation>
    </message>
    <message>
        <source>The last notification was received %1.</source>
        <comment>%1 is how long ago</comment>
        <translation>La dernière notification a été reçue %1.</translation>
    </message>
    <message>
        <source>No notification is pending.</source>
        <translation>Rien n’est en attente d’envoi.</translation>
    </message>
    <message>
        <source>Deliveries have stopped until %1 changes or a test succeeds.</source>
        <extracomment>%1: the resource that a web-hook watches, such as &quot;/app/shop&quot;.</extracomment>
        <translation>Les livraisons sont suspendues jusqu’à ce que %1 soit modifié ou qu’un test soit reçu.</translation>
    </message>
    <message>
        <source>The last attempt sent nothing, because the leader could not write to its disk.</source>
        <translation>La dernière fois, rien n’a été envoyé, car le nœud leader n’a pas pu écrire sur son disque.</translation>
    </message>
    <message>
        <source>Redirects are not followed. Enter the new address of the receiver.</source>
        <translation>Les redirections ne sont pas suivies. Saisissez la nouvelle adresse du destinataire.</translation>
    </message>
    <message>
        <source>The receiver requires a signature or a password. Compare the secret with the one that the receiver uses, or add a user and a password to the address.</source>
        <translation>Le destinataire exige une signature ou un mot de passe. Comparez le secret avec celui du destinataire, ou ajoutez un utilisateur et un mot de passe à l’adresse.</translation>
    </message>
    <message>
        <source>The receiver responds, but not at this address. Correct the path in the address.</source>
        <translation>Le destinataire répond, mais pas à cette adresse. Corrigez le chemin dans l’adresse.</translation>
    </message>
    <message>
        <source>The receiver was reached, but reported an error. Check its response below, and its log.</source>
        <translation>Le destinataire a été joint, mais a eu un problème. Consultez sa réponse ci-dessous et son journal.</translation>
    </message>
    <message>
        <source>The receiver must respond first and do slow work afterwards. If it already does, a firewall may be dropping the requests.</source>
        <translation>Le destinataire doit d’abord répondre, puis faire le travail long. S’il est rapide, un pare-feu rejette peut-être les requêtes.</translation>
    </message>
    <message>
        <source>Check that the receiver is running, that the host and port in its address are correct, and that no firewall blocks the nodes from reaching it.</source>
        <translation>Vérifiez que le destinataire fonctionne, que l’hôte et le port de son adresse sont corrects et qu’aucun pare-feu ne le sépare des nœuds.</translation>
    </message>
    <message>
        <source>The receiver needs a certificate for its host name, issued by a CA that the nodes trust.</source>
        <translation>Le destinataire a besoin d’un certificat pour son nom d’hôte, émis par une autorité de certification à laquelle les nœuds font confiance.</translation>
    </message>
    <message>
        <source>Choose another receiver, or allow this one with the --hook-allow option of the nodes.</source>
        <translation>Choisissez un autre destinataire, ou autorisez celui-ci avec l’option --hook-allow des nœuds.</translation>
    </message>
    <message>
        <source>Free up space on the leader&apos;s disk. See its log for details.</source>
        <translation>Libérez de l’espace sur le disque du nœud leader. Son journal en dit plus.</translation>
    </message>
</context>
<context>
    <name>SecretDialog</name>
    <message>
        <source>New Token</source>
        <translation>Nouveau jeton</translation>
    </message>
    <message>
        <source>Copy the token %1 now. It will not be shown again.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>Copiez le jeton %1 maintenant. Il ne sera plus jamais affiché.</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>&amp;Copier et fermer</translation>
    </message>
    <message>
        <source>The file was not saved: %1. Try again, or copy the token.</source>
        <extracomment>%1: the reason.</extracomment>
        <translation>Le fichier n’a pas été enregistré&#xa0;: %1. Réessayez, ou copiez le jeton.</translation>
    </message>
    <message>
        <source>Only you can read the saved file. Use it with this command:</source>
        <translation>Vous seul pouvez lire le fichier enregistré. Utilisez-le avec cette commande&#xa0;:</translation>
    </message>
    <message>
        <source>The file has no CA, so clients must already trust the nodes.</source>
        <translation>Le fichier ne contient pas d’autorité de certification, les clients doivent donc déjà faire confiance aux nœuds.</translation>
    </message>
    <message>
        <source>&amp;Save as Context File…</source>
        <translation>&amp;Enregistrer comme fichier de contexte…</translation>
    </message>
</context>
<context>
    <name>main</name>
    <message>
        <source>Console of Nesoi, the configuration and service discovery server.</source>
        <translation>Console de Nesoi, le serveur de configuration et de découverte de services.</translation>
    </message>
    <message>
        <source>Connects to the cluster that these nodes belong to; one is enough.</source>
        <extracomment>Help text of the option --connect.</extracomment>
        <translation>Se connecte au cluster dont ces nœuds font partie&#xa0;; un seul suffit.</translation>
    </message>
    <message>
        <source>ADDRESS[,ADDRESS…]</source>
        <extracomment>Placeholder for the value of the option --connect.</extracomment>
        <translation>ADRESSE[,ADRESSE…]</translation>
    </message>
    <message>
        <source>Unexpected argument “%1”. See --help.</source>
        <extracomment>%1 is an unexpected argument on the command line.</extracomment>
        <translation>Argument inattendu «&#xa0;%1&#xa0;». Voir --help.</translation>
    </message>
</context>
<context>
    <name>nesoi::Age</name>
    <message>
        <source>just now</source>
        <translation>à l’instant</translation>
    </message>
    <message numerus="yes">
        <source>%n s ago</source>
        <extracomment>How long ago something happened. Keep it short: it is shown in a table column.</extracomment>
        <translation>
            <numerusform>il y a %n s</numerusform>
            <numerusform>il y a %n s</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n min ago</source>
        <translation>
            <numerusform>il y a %n min</numerusform>
            <numerusform>il y a %n min</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n h ago</source>
        <translation>
            <numerusform>il y a %n h</numerusform>
            <numerusform>il y a %n h</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) ago</source>
        <translation>
            <numerusform>il y a %n jour</numerusform>
            <numerusform>il y a %n jours</numerusform>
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
        <translation>%1 j</translation>
    </message>
</context>
<context>
    <name>nesoi::ApiResponse</name>
    <message>
        <source>The node responded with %1 (%2).</source>
        <extracomment>%1 is an HTTP status code, such as 503. %2 is its name in English, such as &quot;Service Unavailable&quot;.</extracomment>
        <translation>Le nœud a répondu %1 (%2).</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationList</name>
    <message>
        <source>Applications</source>
        <translation>Applications</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Filtrer par nom</translation>
    </message>
    <message>
        <source>New Application…</source>
        <translation>Nouvelle application…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>%Ln application</numerusform>
            <numerusform>%Ln applications</numerusform>
        </translation>
    </message>
    <message>
        <source>No applications yet</source>
        <translation>Pas encore d’applications</translation>
    </message>
    <message>
        <source>An application has a name, and a configuration that its programs read and watch.</source>
        <translation>Une application a un nom et une configuration que ses programmes lisent et observent.</translation>
    </message>
    <message>
        <source>The filter searches only names. A name must contain all the words.</source>
        <translation>La recherche ne porte que sur les noms&#xa0;; chacun doit contenir tous les mots.</translation>
    </message>
    <message>
        <source>Reading applications…</source>
        <translation>Lecture des applications…</translation>
    </message>
    <message>
        <source>Applications appear as soon as a node can be reached.</source>
        <translation>Les applications s’affichent dès qu’un nœud répond.</translation>
    </message>
    <message>
        <source>Only Failing</source>
        <translation>Seulement en échec</translation>
    </message>
    <message>
        <source>No application is known to be failing</source>
        <translation>Aucune application en échec n’est connue</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationModel</name>
    <message>
        <source>Name</source>
        <extracomment>Title of a column: the name of an application.</extracomment>
        <translation>Nom</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when it was last changed.</extracomment>
        <translation>Mise à jour</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>Instances</translation>
    </message>
    <message>
        <source>How many instances serve with the application.</source>
        <translation>Nombre d’instances en service avec l’application.</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>Format</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationsPage</name>
    <message>
        <source>Applications</source>
        <translation>Applications</translation>
    </message>
    <message>
        <source>&amp;New Application…</source>
        <translation>&amp;Nouvelle application…</translation>
    </message>
    <message>
        <source>Show Its &amp;Web-hooks</source>
        <translation>Afficher ses &amp;web-hooks</translation>
    </message>
    <message>
        <source>No application selected</source>
        <translation>Aucune application sélectionnée</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>Choisissez-en une dans la liste pour la voir et la modifier.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s) selected</source>
        <translation>
            <numerusform>%Ln application sélectionnée</numerusform>
            <numerusform>%Ln applications sélectionnées</numerusform>
        </translation>
    </message>
    <message>
        <source>New &amp;Token for This Application…</source>
        <translation>Nouveau &amp;jeton pour cette application…</translation>
    </message>
    <message>
        <source>Delete Schema…</source>
        <translation>Supprimer le schéma…</translation>
    </message>
</context>
<context>
    <name>nesoi::BannerView</name>
    <message>
        <source>Note</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Note</translation>
    </message>
    <message>
        <source>Done</source>
        <extracomment>Read out by screen readers before a message about a success.</extracomment>
        <translation>Terminé</translation>
    </message>
    <message>
        <source>Warning</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Avertissement</translation>
    </message>
    <message>
        <source>Error</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Erreur</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>Read out by screen readers. %1 is a word such as &quot;Error&quot;, %2 the message.</extracomment>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Dismiss (Esc)</source>
        <extracomment>Tool tip of the button that closes a message.</extracomment>
        <translation>Masquer (Échap)</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Masquer</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more message(s)</source>
        <extracomment>Button in a message: shows the next of the hidden ones.</extracomment>
        <translation>
            <numerusform>%Ln autre message</numerusform>
            <numerusform>%Ln autres messages</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSearchBar</name>
    <message>
        <source>Time range</source>
        <translation>Période</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>Toute période</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>Aujourd’hui</translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation>Hier</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>7 derniers jours</translation>
    </message>
    <message>
        <source>Start of the time range</source>
        <translation>Début de la période</translation>
    </message>
    <message>
        <source>End of the time range</source>
        <translation>Fin de la période</translation>
    </message>
    <message>
        <source>Filter by any word, or like this: %1</source>
        <extracomment>%1: an example of a filter.</extracomment>
        <translation>Filtrer par n’importe quel mot, ou ainsi&#xa0;: %1</translation>
    </message>
    <message>
        <source>Filter by path, author, key or reason</source>
        <translation>Filtrer par chemin, auteur, clé ou motif</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSet</name>
    <message>
        <source>Order of the keys</source>
        <translation>Ordre des clés</translation>
    </message>
    <message>
        <source>Order in %1</source>
        <translation>Ordre dans %1</translation>
    </message>
    <message>
        <source>The whole resource</source>
        <translation>Toute la ressource</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Fichier</translation>
    </message>
    <message>
        <source>This choice makes line %L1 of the file invalid. Choose the changes around that line together.</source>
        <translation>Avec ce choix, la ligne %L1 du fichier n’est pas valide. Choisissez ensemble les modifications qui l’entourent.</translation>
    </message>
    <message>
        <source>This choice is not valid: %1</source>
        <translation>Ce choix n’est pas valide&#xa0;: %1</translation>
    </message>
    <message>
        <source>Line %L1</source>
        <translation>Ligne %L1</translation>
    </message>
    <message>
        <source>%1 (differs from the file)</source>
        <extracomment>%1: a key such as &quot;config.pool.max&quot;.</extracomment>
        <translation>%1 (diffère du fichier)</translation>
    </message>
    <message>
        <source>This choice makes the file invalid. Choose adjacent changes together.</source>
        <translation>Avec ce choix, le fichier n’est pas valide. Choisissez ensemble les modifications voisines.</translation>
    </message>
    <message>
        <source>The format of the file cannot hold the chosen value of “%1”. Leave out that change, or choose the change of the file, too.</source>
        <translation>Le format du fichier ne peut pas contenir la valeur choisie de «&#xa0;%1&#xa0;». Omettez cette modification ou choisissez aussi celle du fichier.</translation>
    </message>
    <message>
        <source>This choice has a character that the file&apos;s encoding, Latin-1, cannot represent. Leave out that change, or choose the change of the encoding, too.</source>
        <translation>Ce choix contient un caractère absent de l’encodage du fichier, Latin-1. Omettez cette modification ou choisissez aussi celle de l’encodage.</translation>
    </message>
    <message>
        <source>The file sets “%1” several times, so it is not clear which line to change. Leave out that change, and edit the file.</source>
        <translation>Le fichier définit «&#xa0;%1&#xa0;» plusieurs fois&#xa0;: la ligne à modifier est donc ambiguë. Omettez cette modification et modifiez le fichier.</translation>
    </message>
    <message>
        <source>A YAML anchor shares the value of “%1” with other keys. Choose their changes together.</source>
        <translation>Une ancre YAML partage la valeur de «&#xa0;%1&#xa0;» avec d’autres clés. Choisissez ensemble leurs modifications.</translation>
    </message>
    <message>
        <source>This choice adds or removes only a part of a document of the file. Choose the changes around its line “---” together.</source>
        <translation>Ce choix n’ajoute ou ne supprime qu’une partie d’un document du fichier. Choisissez ensemble les modifications qui entourent sa ligne «&#xa0;---&#xa0;».</translation>
    </message>
    <message>
        <source>The layout of the file leaves no place for the chosen value of “%1”. Choose all changes of the file, or edit it.</source>
        <translation>La mise en forme du fichier ne laisse pas de place pour la valeur choisie de «&#xa0;%1&#xa0;». Choisissez toutes les modifications du fichier ou modifiez-le.</translation>
    </message>
    <message>
        <source>Comments, order and layout</source>
        <extracomment>A change of a file that changes no value.</extracomment>
        <translation>Commentaires, ordre et mise en forme</translation>
    </message>
    <message>
        <source>Create the resource</source>
        <translation>Créer la ressource</translation>
    </message>
    <message>
        <source>All patches</source>
        <translation>Tous les patchs</translation>
    </message>
    <message>
        <source>Patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>Patch pour %1</translation>
    </message>
    <message>
        <source>%1 (patch for %2)</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. %2: name of a host or a label.</extracomment>
        <translation>%1 (patch pour %2)</translation>
    </message>
    <message>
        <source>Versions of secrets</source>
        <translation>Versions des secrets</translation>
    </message>
    <message>
        <source>%1 (not in the configuration)</source>
        <extracomment>A key that is in the document of an application, but not in its configuration.</extracomment>
        <translation>%1 (hors configuration)</translation>
    </message>
    <message>
        <source>Spelling of the patches</source>
        <translation>Écriture des patchs</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeView</name>
    <message>
        <source>secret</source>
        <extracomment>A note on a change: it has a password or a key.</extracomment>
        <translation>secret</translation>
    </message>
    <message>
        <source>for some hosts</source>
        <extracomment>A note on a change: it only applies to certain hosts.</extracomment>
        <translation>pour certains hôtes</translation>
    </message>
    <message>
        <source>List of changes</source>
        <translation>Liste des modifications</translation>
    </message>
    <message>
        <source>Choose &amp;All Changes</source>
        <translation>Choisir &amp;toutes les modifications</translation>
    </message>
    <message>
        <source>Choose &amp;No Change</source>
        <translation>Ne choisir &amp;aucune modification</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes are chosen.</source>
        <translation>Modifications choisies : %L1 sur %L2.</translation>
    </message>
    <message>
        <source>left out before</source>
        <extracomment>A note on a change: the user has cleared its checkbox in an earlier review.</extracomment>
        <translation>déjà écartée</translation>
    </message>
    <message>
        <source>Key</source>
        <extracomment>Title of a column with the keys of a configuration.</extracomment>
        <translation>Clé</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangesPage</name>
    <message>
        <source>Then</source>
        <translation>À l’époque</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Maintenant</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Modifications</translation>
    </message>
    <message>
        <source>&amp;Compare With Now…</source>
        <extracomment>Button: asks for an earlier point in time.</extracomment>
        <translation>&amp;Comparer à maintenant…</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Différence</translation>
    </message>
    <message>
        <source>What this change did</source>
        <translation>Ce que cette modification a fait</translation>
    </message>
    <message>
        <source>What is different now</source>
        <translation>Ce qui est différent maintenant</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges a change that was lost with the current version.</extracomment>
        <translation>&amp;Fusionner…</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Brings an old version back.</extracomment>
        <translation>&amp;Restaurer…</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Exporter</translation>
    </message>
    <message>
        <source>JSON Lines (*.jsonl)</source>
        <extracomment>Kinds of files. &quot;JSON Lines&quot; is the name of a format.</extracomment>
        <translation>JSON Lines (*.jsonl)</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>Texte (*.txt)</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>Impossible d’écrire %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) were exported</source>
        <translation>
            <numerusform>%Ln modification a été exportée</numerusform>
            <numerusform>%Ln modifications ont été exportées</numerusform>
        </translation>
    </message>
    <message>
        <source>The list is paused and does not show new changes.</source>
        <translation>La liste est en pause et n’affiche pas les nouvelles modifications.</translation>
    </message>
    <message>
        <source>Who changed what. Select two versions of a resource to compare them, or several changes to undo them.</source>
        <translation>Qui a modifié quoi. Sélectionnez deux versions d’une ressource pour les comparer, ou plusieurs modifications pour les annuler.</translation>
    </message>
    <message>
        <source>Con&amp;tinue</source>
        <extracomment>Button: the list no longer follows changes.</extracomment>
        <translation>Con&amp;tinuer</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pause</translation>
    </message>
    <message>
        <source>Restores this version. Shows the difference before anything is sent.</source>
        <translation>Rétablit cette version. Montre la différence avant tout envoi.</translation>
    </message>
    <message>
        <source>&amp;Undo…</source>
        <extracomment>Undoes the selected changes.</extracomment>
        <translation>Dé&amp;faire…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xporter…</translation>
    </message>
    <message>
        <source>Some selected changes will not be undone, because later changes to the same resource are not selected.</source>
        <translation>Certaines modifications sélectionnées ne sont pas annulées, car des modifications ultérieures de la même ressource ne sont pas sélectionnées.</translation>
    </message>
    <message>
        <source>Writes the listed changes to a file, including older ones</source>
        <translation>Écrit les modifications de la liste dans un fichier, y compris les plus anciennes</translation>
    </message>
    <message>
        <source>&amp;Load All</source>
        <extracomment>Button: reads the whole history.</extracomment>
        <translation>Tout char&amp;ger</translation>
    </message>
    <message>
        <source>Show h&amp;osts</source>
        <translation>Afficher les hô&amp;tes</translation>
    </message>
    <message>
        <source>Each instance updates its host record when it gets a new configuration</source>
        <translation>Chaque instance modifie son hôte quand elle reçoit une nouvelle configuration</translation>
    </message>
    <message>
        <source>State at</source>
        <extracomment>Label before a date and a time.</extracomment>
        <translation>État au</translation>
    </message>
    <message>
        <source>The history no longer has that change</source>
        <translation>Cette modification n’est plus dans l’historique</translation>
    </message>
    <message>
        <source>Compare an earlier state with now</source>
        <translation>Comparer un état antérieur à l’état actuel</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Comparer</translation>
    </message>
    <message>
        <source>Lists what was different at an earlier time, and lets you restore it</source>
        <translation>Liste ce qui était différent à un moment antérieur et permet de le restaurer</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) selected</source>
        <translation>
            <numerusform>%Ln modification sélectionnée</numerusform>
            <numerusform>%Ln modifications sélectionnées</numerusform>
        </translation>
    </message>
    <message>
        <source>A change on another node has overwritten this one.</source>
        <translation>Une modification sur un autre nœud a écrasé celle-ci.</translation>
    </message>
    <message>
        <source>Apply &amp;Again…</source>
        <extracomment>Button: repeats a change that another one has overwritten.</extracomment>
        <translation>Ré&amp;appliquer…</translation>
    </message>
    <message>
        <source>Undoes the selected changes, and keeps the later ones. Shows the differences before anything is sent.</source>
        <translation>Défait les modifications sélectionnées et conserve les suivantes. Montre les différences avant tout envoi.</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterClient</name>
    <message>
        <source>Cannot reach any node of the cluster.</source>
        <translation>Aucun nœud du cluster n’est joignable.</translation>
    </message>
    <message>
        <source>%1 responds, but it is not a Nesoi node.</source>
        <translation>%1 répond, mais ce n’est pas un nœud Nesoi.</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster, “%2”.</source>
        <translation>%1 appartient à un autre cluster, «&#xa0;%2&#xa0;».</translation>
    </message>
    <message>
        <source>No address of a node is known.</source>
        <translation>Aucune adresse de nœud n’est connue.</translation>
    </message>
    <message>
        <source>The connection to the node was lost before it responded.</source>
        <translation>La connexion au nœud a été perdue avant sa réponse.</translation>
    </message>
    <message>
        <source>Nothing was sent, because the connection is read-only.</source>
        <translation>Rien n’a été envoyé, car la connexion est en lecture seule.</translation>
    </message>
    <message>
        <source>%1 is cut off from the majority of its cluster.</source>
        <extracomment>%1 is the address of a node, which cannot reach more than half of the members.</extracomment>
        <translation>%1 est isolé de la majorité de son cluster.</translation>
    </message>
    <message>
        <source>%1 may have outdated data.</source>
        <extracomment>%1 is the address of a node.</extracomment>
        <translation>%1 a peut-être des données périmées.</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterMap</name>
    <message>
        <source>Map of the cluster</source>
        <translation>Carte du cluster</translation>
    </message>
    <message>
        <source>Offline. This was the state %1 ago.</source>
        <extracomment>%1 is a duration, such as &quot;3 minutes&quot;</extracomment>
        <translation>Hors ligne. Voici l’état d’il y a %1.</translation>
    </message>
    <message>
        <source>The table below lists the same nodes.</source>
        <translation>Le tableau ci-dessous liste les mêmes nœuds.</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <extracomment>Button of a map</extracomment>
        <translation>Zoom avant</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <extracomment>Button of a map</extracomment>
        <translation>Zoom arrière</translation>
    </message>
    <message>
        <source>Show all nodes</source>
        <extracomment>Button of a map</extracomment>
        <translation>Afficher tous les nœuds</translation>
    </message>
</context>
<context>
    <name>nesoi::CommandPalette</name>
    <message>
        <source>Command palette</source>
        <translation>Palette de commandes</translation>
    </message>
    <message>
        <source>Find an application, a service, a command…</source>
        <translation>Chercher une application, un service, une commande…</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Chercher</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>Résultats</translation>
    </message>
    <message>
        <source>No matches. Try fewer letters.</source>
        <extracomment>Shown in the command palette if no command and no resource matches the text.</extracomment>
        <translation>Aucun résultat. Essayez avec moins de lettres.</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareDialog</name>
    <message>
        <source>Differences: %1 of %2 are shown. Equal: %3.</source>
        <translation>Différences : %1 sur %2 affichées. Identiques : %3.</translation>
    </message>
    <message>
        <source>Comparing…</source>
        <translation>Comparaison…</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>Connexion à %1…</translation>
    </message>
    <message>
        <source>only in %1</source>
        <extracomment>A resource exists only there. %1: name of a cluster or a file, or a time.</extracomment>
        <translation>seulement dans %1</translation>
    </message>
    <message>
        <source>different</source>
        <extracomment>A resource exists in two clusters, but with different contents.</extracomment>
        <translation>différente</translation>
    </message>
    <message>
        <source>All differences</source>
        <translation>Toutes les différences</translation>
    </message>
    <message>
        <source>Copy to %1</source>
        <extracomment>Title of a dialog. %1: name of a cluster.</extracomment>
        <translation>Copier vers %1</translation>
    </message>
    <message>
        <source>Compare %1 With %2</source>
        <extracomment>Title of a dialog. Both are names of clusters or files, or times.</extracomment>
        <translation>Comparer %1 à %2</translation>
    </message>
    <message>
        <source>Which differences are shown</source>
        <translation>Quelles différences sont affichées</translation>
    </message>
    <message>
        <source>Filter by path</source>
        <translation>Filtrer par chemin</translation>
    </message>
    <message>
        <source>&amp;Hosts</source>
        <translation>&amp;Hôtes</translation>
    </message>
    <message>
        <source>The hosts of two clusters always differ</source>
        <translation>Les hôtes de deux clusters diffèrent toujours</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Ressource</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Différence</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Différences</translation>
    </message>
    <message>
        <source>Copy to %1…</source>
        <translation>Copier vers %1…</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>Cette connexion est en lecture seule</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent</source>
        <translation>Montre la différence avant tout envoi</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Fermer</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>Le fichier est incomplet&#xa0;: son champ «&#xa0;gaps&#xa0;» indique ce qui manque.</translation>
    </message>
    <message>
        <source>%1 could not be read. %2</source>
        <extracomment>%1: name of a cluster or a file, or a time. %2: a sentence.</extracomment>
        <translation>Impossible de lire %1. %2</translation>
    </message>
    <message>
        <source>Restore %1 to Its State at %2</source>
        <extracomment>Title of a dialog. %1: name of a cluster. %2: a time.</extracomment>
        <translation>Restaurer dans %1 l’état du %2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) restored in %1</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>%Ln ressource restaurée dans %1</numerusform>
            <numerusform>%Ln ressources restaurées dans %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) copied to %1</source>
        <translation>
            <numerusform>%Ln ressource copiée vers %1</numerusform>
            <numerusform>%Ln ressources copiées vers %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. The “Undo” button is in the main window.</source>
        <extracomment>%1: what was done.</extracomment>
        <translation>%1. Le bouton « Défaire » se trouve dans la fenêtre principale.</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Button: brings back the earlier versions of the selected resources.</extracomment>
        <translation>&amp;Restaurer…</translation>
    </message>
    <message>
        <source>Not compared, because you may read them on only one side: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>Non comparées, car vous ne pouvez les lire que d’un côté&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 does not exist.</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>%1 n’existe pas.</translation>
    </message>
    <message>
        <source>Differences: %L1. Schemas and web-hooks are not compared.</source>
        <translation>Différences&#xa0;: %L1. Les schémas et les web-hooks ne sont pas comparés.</translation>
    </message>
    <message>
        <source>The chosen keys were copied to %1</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>Les clés choisies ont été copiées vers %1</translation>
    </message>
    <message>
        <source>&amp;Try Again</source>
        <translation>Réessa&amp;yer</translation>
    </message>
    <message>
        <source>Cannot reach %1</source>
        <extracomment>%1: name of a cluster, or address of a node.</extracomment>
        <translation>Impossible de joindre %1</translation>
    </message>
    <message>
        <source>Nothing was compared</source>
        <translation>Rien n’a été comparé</translation>
    </message>
    <message>
        <source>Schemas and web-hooks are not compared.</source>
        <translation>Les schémas et les web-hooks ne sont pas comparés.</translation>
    </message>
    <message>
        <source>Tokens, policies, secrets and rollouts are not compared.</source>
        <translation>Les jetons, les politiques, les secrets et les déploiements ne sont pas comparés.</translation>
    </message>
    <message>
        <source>The two applications are equal</source>
        <translation>Les deux applications sont identiques</translation>
    </message>
    <message>
        <source>No difference matches the filters</source>
        <translation>Aucune différence ne correspond aux filtres</translation>
    </message>
    <message>
        <source>No differences, but not everything could be compared</source>
        <translation>Aucune différence, mais tout n’a pas pu être comparé</translation>
    </message>
    <message>
        <source>Only the hosts differ</source>
        <translation>Seuls les hôtes diffèrent</translation>
    </message>
    <message>
        <source>No application matches %1 or %2</source>
        <extracomment>Both are patterns for names, such as staging-*.</extracomment>
        <translation>Aucune application ne correspond à %1 ni à %2</translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln pair(s) of applications</source>
        <translation>
            <numerusform>Identique&#xa0;: %Ln paire d’applications</numerusform>
            <numerusform>Identiques&#xa0;: %Ln paires d’applications</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each node</source>
        <translation>
            <numerusform>Identique&#xa0;: %Ln ressource sur chaque nœud</numerusform>
            <numerusform>Identiques&#xa0;: %Ln ressources sur chaque nœud</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each side</source>
        <translation>
            <numerusform>Identique&#xa0;: %Ln ressource de chaque côté</numerusform>
            <numerusform>Identiques&#xa0;: %Ln ressources de chaque côté</numerusform>
        </translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Filtrer par nom</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Application</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareWithDialog</name>
    <message>
        <source>Compare With a File</source>
        <translation>Comparer à un fichier</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Tous les fichiers (*)</translation>
    </message>
    <message>
        <source>Compare %1 With</source>
        <extracomment>Title of a dialog. %1: name of a cluster or an application. The user then chooses another one.</extracomment>
        <translation>Comparer %1 à</translation>
    </message>
    <message>
        <source>&amp;Saved connection, or address of a node</source>
        <translation>Connexion &amp;enregistrée ou adresse d’un nœud</translation>
    </message>
    <message>
        <source>&amp;File…</source>
        <extracomment>Button: compares the cluster with an exported file.</extracomment>
        <translation>&amp;Fichier…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>&amp;Compare</source>
        <translation>&amp;Comparer</translation>
    </message>
    <message>
        <source>&amp;Application</source>
        <translation>A&amp;pplication</translation>
    </message>
    <message>
        <source>Each pattern must be a valid name with exactly one *.</source>
        <translation>Chaque motif doit être un nom valide avec exactement un *.</translation>
    </message>
    <message>
        <source>The two patterns must differ.</source>
        <translation>Les deux motifs doivent être différents.</translation>
    </message>
    <message>
        <source>&amp;Pairs of applications in this cluster</source>
        <translation>Pai&amp;res d’applications de ce cluster</translation>
    </message>
    <message>
        <source>Pattern for the left side</source>
        <translation>Motif du côté gauche</translation>
    </message>
    <message>
        <source>Pattern for the right side</source>
        <translation>Motif du côté droit</translation>
    </message>
    <message>
        <source>The * stands for the part of the name that both applications of a pair share.</source>
        <translation>Le * représente la partie du nom commune aux deux applications d’une paire.</translation>
    </message>
</context>
<context>
    <name>nesoi::Comparisons</name>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>Impossible de lire %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ConfigEditor</name>
    <message>
        <source>The stored file does not match these values, which are what programs receive. To change them, first choose a format below. Doing so replaces the file.</source>
        <translation>Le fichier enregistré ne concorde pas avec ces valeurs, que reçoivent les programmes. Pour les modifier, choisissez d’abord un format ci-dessous. Cela remplace le fichier.</translation>
    </message>
    <message>
        <source>The configuration cannot be shown. Fix the error on the “Document” tab first.</source>
        <translation>La configuration ne peut pas être affichée. Corrigez d’abord l’onglet «&#xa0;Document&#xa0;».</translation>
    </message>
    <message>
        <source>Format</source>
        <extracomment>Of a configuration, such as YAML.</extracomment>
        <translation>Format</translation>
    </message>
    <message>
        <source>With “JSON”, only the values are stored. All other formats store the text as a file, with its comments.</source>
        <translation>Avec «&#xa0;JSON&#xa0;», seules les valeurs sont enregistrées. Tous les autres formats enregistrent le texte comme fichier, avec ses commentaires.</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Configuration</translation>
    </message>
    <message>
        <source>The configuration has an error. To fix it, show the file for all instances.</source>
        <translation>La configuration contient une erreur. Pour la corriger, affichez le fichier pour toutes les instances.</translation>
    </message>
</context>
<context>
    <name>nesoi::Connection</name>
    <message>
        <source>“%1” is not an address. Addresses look like 10.0.0.1:6553, node1:6553 or [::1]:6553.</source>
        <extracomment>%1 is the text that the user entered.</extracomment>
        <translation>«&#xa0;%1&#xa0;» n’est pas une adresse. Une adresse s’écrit 10.0.0.1:6553, node1:6553 ou [::1]:6553.</translation>
    </message>
    <message>
        <source>The port in “%1” must be from 1 to 65535.</source>
        <translation>Le port dans «&#xa0;%1&#xa0;» doit être compris entre 1 et 65535.</translation>
    </message>
    <message>
        <source>Enter the address of at least one node.</source>
        <translation>Indiquez l’adresse d’au moins un nœud.</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionBand</name>
    <message>
        <source>Read-only: the console changes nothing here</source>
        <translation>Lecture seule : la console ne modifie rien ici</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionChip</name>
    <message>
        <source>Not connected</source>
        <translation>Non connecté</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Connexion…</translation>
    </message>
    <message>
        <source>Connected</source>
        <translation>Connecté</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>Hors ligne</translation>
    </message>
    <message>
        <source>Last node: %1</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Dernier nœud&#xa0;: %1</translation>
    </message>
    <message>
        <source>Node: %1</source>
        <translation>Nœud&#xa0;: %1</translation>
    </message>
    <message>
        <source>Click to choose another connection.</source>
        <translation>Cliquez pour choisir une autre connexion.</translation>
    </message>
    <message>
        <source>Sign-in needed</source>
        <translation>Session requise</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionControl</name>
    <message>
        <source>Now connected to %1, because %2 no longer responds.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>Connecté maintenant à %1, car %2 ne répond plus.</translation>
    </message>
    <message>
        <source>Now connected to %1 instead of %2.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>Connecté maintenant à %1 au lieu de %2.</translation>
    </message>
    <message>
        <source>This node&apos;s data may be out of date, and your changes will reach the other nodes only later.</source>
        <translation>Les données de ce nœud sont peut-être périmées, et vos modifications n’atteindront les autres nœuds que plus tard.</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more.</source>
        <translation>Le cluster n’accepte plus votre jeton.</translation>
    </message>
    <message>
        <source>Sign in to see its data.</source>
        <translation>Ouvrez une session pour voir ses données.</translation>
    </message>
    <message>
        <source>The node accepts only HTTPS.</source>
        <translation>Le nœud n’accepte que HTTPS.</translation>
    </message>
    <message>
        <source>Its disk refuses writes, or it is catching up with the other nodes.</source>
        <translation>Son disque refuse les écritures, ou il rattrape son retard sur les autres nœuds.</translation>
    </message>
    <message>
        <source>%1 could not be imported</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>Impossible d’importer %1</translation>
    </message>
    <message>
        <source>Cannot check whether the context file is for this cluster</source>
        <translation>Impossible de vérifier si le fichier de contexte est destiné à ce cluster</translation>
    </message>
    <message>
        <source>Your token has expired.</source>
        <translation>Votre jeton a expiré.</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionDialog</name>
    <message>
        <source>New connection</source>
        <extracomment>Entry in the list of connections that has no name and no address yet.</extracomment>
        <translation>Nouvelle connexion</translation>
    </message>
    <message>
        <source>Last used: %1</source>
        <translation>Dernière utilisation&#xa0;: %1</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Connexions</translation>
    </message>
    <message>
        <source>Saved connections</source>
        <translation>Connexions enregistrées</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <extracomment>Button: adds a connection.</extracomment>
        <translation>&amp;Ajouter</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <extracomment>Button: removes a connection from the list.</extracomment>
        <translation>&amp;Retirer</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <extracomment>Name of a connection.</extracomment>
        <translation>&amp;Nom</translation>
    </message>
    <message>
        <source>Such as “Production”; may be empty</source>
        <translation>Par exemple «&#xa0;Production&#xa0;»&#xa0;; peut rester vide</translation>
    </message>
    <message>
        <source>A&amp;ddresses of nodes</source>
        <translation>A&amp;dresses de nœuds</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Enregistrer</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>&amp;Connecter</translation>
    </message>
    <message>
        <source>C&amp;olour of the window</source>
        <extracomment>The colour that marks a connection.</extracomment>
        <translation>C&amp;ouleur de la fenêtre</translation>
    </message>
    <message>
        <source>None</source>
        <extracomment>No colour.</extracomment>
        <translation>Aucune</translation>
    </message>
    <message>
        <source>Red</source>
        <translation>Rouge</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>Orange</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>Vert</translation>
    </message>
    <message>
        <source>Blue</source>
        <translation>Bleu</translation>
    </message>
    <message>
        <source>Connect in New &amp;Window</source>
        <extracomment>Button: connects to a cluster in a new window.</extracomment>
        <translation>Connecter dans une nouvelle &amp;fenêtre</translation>
    </message>
    <message>
        <source>Read-on&amp;ly: the console changes nothing in this cluster</source>
        <translation>&amp;Lecture seule&#xa0;: la console ne modifie rien dans ce cluster</translation>
    </message>
    <message>
        <source>Also deletes the saved token of the connection.</source>
        <translation>Supprime aussi le jeton enregistré de la connexion.</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>O&amp;uvrir une session…</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>Fermer la sess&amp;ion</translation>
    </message>
    <message>
        <source>One is enough: the console saves the addresses of the other nodes, and uses them while this one is down.</source>
        <translation>Une seule suffit&#xa0;: la console enregistre les adresses des autres nœuds et les utilise tant que celui-ci est en panne.</translation>
    </message>
</context>
<context>
    <name>nesoi::Connector</name>
    <message>
        <source>Unknown Certificate</source>
        <translation>Certificat inconnu</translation>
    </message>
    <message>
        <source>This computer does not trust the certificate of the node.</source>
        <translation>Cet ordinateur ne fait pas confiance au certificat du nœud.</translation>
    </message>
    <message>
        <source>%1

Accept the certificate only if it has the same SHA-256 fingerprint on the node:
%2

To see the fingerprint, run this command on the node:
openssl x509 -noout -fingerprint -sha256 -in FILE</source>
        <extracomment>%1: the reason. %2: 32 numbers. The command stays as it is.</extracomment>
        <translation>%1

N’acceptez le certificat que si son empreinte SHA-256 est la même sur le nœud&#xa0;:
%2

Là, cette commande l’affiche&#xa0;:
openssl x509 -noout -fingerprint -sha256 -in FILE</translation>
    </message>
    <message>
        <source>Accept Certificate</source>
        <translation>Accepter le certificat</translation>
    </message>
    <message>
        <source>The provider has sent no refresh token, so you must sign in again when the ID token expires.</source>
        <translation>Le fournisseur n’a pas envoyé de jeton d’actualisation : vous devrez rouvrir une session à l’expiration du jeton d’identité.</translation>
    </message>
</context>
<context>
    <name>nesoi::Console</name>
    <message>
        <source>Search for “%1” in contents</source>
        <extracomment>Entry of the command palette: searches the contents of all resources for the text that was typed.</extracomment>
        <translation>Rechercher « %1 » dans les contenus</translation>
    </message>
    <message>
        <source>Unsent changes will be lost if the console exits</source>
        <translation>Les modifications non envoyées seront perdues si la console s’arrête</translation>
    </message>
    <message>
        <source>Unsent changes from an earlier session were restored</source>
        <translation>Des modifications non envoyées d’un lancement précédent ont été récupérées</translation>
    </message>
    <message>
        <source>Show</source>
        <extracomment>Button: opens the first resource that has unsent changes.</extracomment>
        <translation>Afficher</translation>
    </message>
    <message numerus="yes">
        <source>Reading the cluster&apos;s data: %Ln resource(s) so far…</source>
        <extracomment>The total number of resources is not known.</extracomment>
        <translation>
            <numerusform>Lecture du contenu du cluster&#xa0;: %Ln ressource jusqu’ici…</numerusform>
            <numerusform>Lecture du contenu du cluster&#xa0;: %Ln ressources jusqu’ici…</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>Aller à %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ContextImport</name>
    <message>
        <source>Import a Context File</source>
        <translation>Importer un fichier de contexte</translation>
    </message>
    <message>
        <source>The file is too large to be a context file.</source>
        <translation>Le fichier est trop grand pour être un fichier de contexte.</translation>
    </message>
    <message>
        <source>This is not a valid context file: %1. Choose the admin.context from nesoid --init, or ask your administrator for a new file.</source>
        <extracomment>%1 is an English phrase, such as &quot;it is empty&quot;. The command and the file name stay as they are.</extracomment>
        <translation>Ce fichier de contexte n’est pas valide&#xa0;: %1. Choisissez le fichier admin.context de nesoid --init, ou demandez-en un autre à votre administrateur.</translation>
    </message>
    <message>
        <source>The certificate in the file is damaged. Ask your administrator for a new file.</source>
        <translation>Le certificat du fichier est endommagé. Demandez un autre fichier à votre administrateur.</translation>
    </message>
    <message>
        <source>The token in the file is damaged. Ask your administrator for a new file.</source>
        <translation>Le jeton du fichier est endommagé. Demandez un autre fichier à votre administrateur.</translation>
    </message>
    <message numerus="yes">
        <source>The file names %Ln node(s):</source>
        <extracomment>The addresses follow.</extracomment>
        <translation>
            <numerusform>Le fichier indique %Ln nœud&#xa0;:</numerusform>
            <numerusform>Le fichier indique %Ln nœuds&#xa0;:</numerusform>
        </translation>
    </message>
    <message>
        <source>This replaces the token and the CA of the connection “%1”.</source>
        <translation>Cela remplace le jeton et l’autorité de certification de la connexion «&#xa0;%1&#xa0;».</translation>
    </message>
    <message>
        <source>All users of this computer can read the token in this file. Delete the file after the import.</source>
        <translation>Tous les utilisateurs de cet ordinateur peuvent lire le jeton de ce fichier. Supprimez le fichier après l’importation.</translation>
    </message>
    <message>
        <source>The file has no token, so you may have to sign in.</source>
        <translation>Le fichier n’a pas de jeton. Vous devrez peut-être vous identifier.</translation>
    </message>
    <message>
        <source>Import and Connect</source>
        <translation>Importer et se connecter</translation>
    </message>
    <message>
        <source>Name of the connection, such as Production</source>
        <translation>Nom de la connexion, par exemple Production</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyLinkAction</name>
    <message>
        <source>The link was copied: %1</source>
        <translation>Le lien a été copié&#xa0;: %1</translation>
    </message>
    <message>
        <source>Copy Link</source>
        <extracomment>Copies the address of what the console shows, for a web browser.</extracomment>
        <translation>Copier le lien</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyPlan</name>
    <message>
        <source>Tick the keys that you want to copy. All others stay as they are.</source>
        <translation>Cochez les clés à copier. Les autres restent inchangées.</translation>
    </message>
</context>
<context>
    <name>nesoi::CreateDialog</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>«&#xa0;%1&#xa0;» existe déjà. Choisissez un autre nom.</translation>
    </message>
    <message>
        <source>It was not created. %1</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>La création a échoué. %1</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Contenu</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>C&amp;reate</source>
        <extracomment>Button: creates the resource on the node.</extracomment>
        <translation>C&amp;réer</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>Abandonner votre saisie&#xa0;?</translation>
    </message>
    <message>
        <source>&amp;Open File…</source>
        <translation>&amp;Ouvrir un fichier…</translation>
    </message>
    <message>
        <source>It is not known whether it was created. %1 It is safe to try again.</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>On ne sait pas si la création a abouti. %1 Vous pouvez réessayer sans risque.</translation>
    </message>
</context>
<context>
    <name>nesoi::CredentialStore</name>
    <message>
        <source>No keyring is available, so the token was saved as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>Aucun trousseau n’est disponible, le jeton a donc été enregistré en clair dans %1.</translation>
    </message>
    <message>
        <source>The token was not saved: no keyring is available, and %1 can’t be written.</source>
        <translation>Le jeton n’a pas été enregistré&#xa0;: aucun trousseau n’est disponible et il est impossible d’écrire dans %1.</translation>
    </message>
    <message>
        <source>The token could not be deleted from %1. Delete it there.</source>
        <translation>Le jeton n’a pas pu être supprimé de %1. Supprimez-le dans ce fichier.</translation>
    </message>
    <message>
        <source>The keyring did not delete the token. Delete the entry “%1” there.</source>
        <translation>Le trousseau n’a pas supprimé le jeton. Supprimez-y l’entrée «&#xa0;%1&#xa0;».</translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveriesPane</name>
    <message>
        <source>The test was received</source>
        <extracomment>Result of testing a web-hook.</extracomment>
        <translation>Le test a été reçu</translation>
    </message>
    <message>
        <source>Status %1 after %2.</source>
        <extracomment>Response to a web-hook. %1 is an HTTP status, such as 200, %2 a duration, such as &quot;3 ms&quot;.</extracomment>
        <translation>Statut %1 après %2.</translation>
    </message>
    <message>
        <source>The test was not received: %1</source>
        <extracomment>Result of testing a web-hook. %1: &quot;refused&quot;, &quot;timeout&quot;, …</extracomment>
        <translation>Le test n’a pas été reçu&#xa0;: %1</translation>
    </message>
    <message>
        <source>It took %1.</source>
        <extracomment>Duration of a delivery. %1: such as &quot;3 ms&quot;.</extracomment>
        <translation>Durée&#xa0;: %1.</translation>
    </message>
    <message>
        <source>Response: “%1”</source>
        <extracomment>%1: the beginning of the response to a web-hook.</extracomment>
        <translation>La réponse&#xa0;: «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>The test may not have been sent</source>
        <translation>Le test n’a peut-être pas été envoyé</translation>
    </message>
    <message>
        <source>Sending…</source>
        <extracomment>Button while a test is being sent to a web-hook.</extracomment>
        <translation>Envoi…</translation>
    </message>
    <message>
        <source>Send a &amp;Test</source>
        <extracomment>Sends a test notification to a web-hook, to see whether the receiver accepts it.</extracomment>
        <translation>En&amp;voyer un test</translation>
    </message>
    <message>
        <source>The last deliveries could not be read. %1</source>
        <translation>Impossible de lire les dernières livraisons. %1</translation>
    </message>
    <message>
        <source>Reading the last deliveries…</source>
        <translation>Lecture des dernières livraisons…</translation>
    </message>
    <message>
        <source>Nothing was sent recently. Send a test to see whether the receiver responds.</source>
        <translation>Rien n’a été envoyé récemment. Envoyez un test pour voir si le destinataire répond.</translation>
    </message>
    <message>
        <source>There is no response to show.</source>
        <extracomment>The response to a web-hook has no content.</extracomment>
        <translation>Il n’y a pas de réponse à afficher.</translation>
    </message>
    <message>
        <source>Sends a notification with the event “test” now (%1)</source>
        <translation>Envoie maintenant une notification avec l’évènement «&#xa0;test&#xa0;» (%1)</translation>
    </message>
    <message>
        <source>Last deliveries</source>
        <translation>Dernières livraisons</translation>
    </message>
    <message>
        <source>The receiver&apos;s response</source>
        <translation>Réponse du destinataire</translation>
    </message>
    <message>
        <source>The node&apos;s response is not a list of deliveries.</source>
        <translation>La réponse du nœud n’est pas une liste de livraisons.</translation>
    </message>
    <message>
        <source>The node&apos;s response does not describe a delivery.</source>
        <translation>La réponse du nœud n’est pas une livraison.</translation>
    </message>
    <message numerus="yes">
        <source>Nodes keep only the last %Ln attempt(s).</source>
        <translation>
            <numerusform>Les nœuds ne gardent que %Ln tentative, la dernière.</numerusform>
            <numerusform>Les nœuds ne gardent que les %Ln dernières tentatives.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveryFields</name>
    <message>
        <source>Roll out step by step</source>
        <translation>Déployer étape par étape</translation>
    </message>
    <message>
        <source>Allow an untested change</source>
        <translation>Autoriser une modification sans essai</translation>
    </message>
    <message>
        <source>Emergency: bypass the policy</source>
        <translation>Urgence&#xa0;: contourner la politique</translation>
    </message>
    <message>
        <source>Canary instances get the change first. If an instance fails, the cluster rolls the change back.</source>
        <translation>Les instances canari reçoivent la modification en premier. Si une instance échoue, le cluster effectue un retour arrière.</translation>
    </message>
    <message>
        <source>Stores the change if no instance can try it. Approvals are still required.</source>
        <translation>Enregistre la modification si aucune instance ne peut l’essayer. Les approbations restent nécessaires.</translation>
    </message>
    <message>
        <source>Only for administrators, and for those that the policy names.</source>
        <translation>Réservé aux administrateurs et aux personnes désignées par la politique.</translation>
    </message>
    <message>
        <source>Urgent rollout</source>
        <translation>Déploiement urgent</translation>
    </message>
    <message>
        <source>Needs no approval, but keeps the canary and the rollback.</source>
        <translation>Sans approbation, mais conserve le canari et le retour arrière.</translation>
    </message>
    <message>
        <source>Shows or hides the options of the rollout.</source>
        <translation>Affiche ou masque les options du déploiement.</translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveryModel</name>
    <message>
        <source>test</source>
        <extracomment>Why a web-hook was notified: a user asked for a test.</extracomment>
        <translation>test</translation>
    </message>
    <message>
        <source>change</source>
        <translation>modification</translation>
    </message>
    <message>
        <source>Sent</source>
        <extracomment>Title of a column: when a notification was sent to a web-hook.</extracomment>
        <translation>Envoyé</translation>
    </message>
    <message>
        <source>Outcome</source>
        <extracomment>Title of a column: whether a notification was received, and if not, why.</extracomment>
        <translation>Résultat</translation>
    </message>
    <message>
        <source>Status</source>
        <extracomment>Title of a column: the HTTP status code of the receiver&apos;s response, such as 200.</extracomment>
        <translation>Statut</translation>
    </message>
    <message>
        <source>Duration</source>
        <extracomment>Title of a column: how long a delivery took.</extracomment>
        <translation>Durée</translation>
    </message>
    <message>
        <source>Cause</source>
        <extracomment>Title of a column: why a web-hook was notified: &quot;change&quot; or &quot;test&quot;.</extracomment>
        <translation>Cause</translation>
    </message>
    <message>
        <source>received</source>
        <extracomment>Outcome of a delivery to a web-hook.</extracomment>
        <translation>reçu</translation>
    </message>
    <message>
        <source>refused</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver responded, but with an error status.</extracomment>
        <translation>refusé</translation>
    </message>
    <message>
        <source>timeout</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver did not respond in time.</extracomment>
        <translation>délai dépassé</translation>
    </message>
    <message>
        <source>unreachable</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver could not be reached.</extracomment>
        <translation>injoignable</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <extracomment>Outcome of a delivery to a web-hook: the TLS handshake failed, or the certificate is not trusted.</extracomment>
        <translation>échec TLS</translation>
    </message>
    <message>
        <source>forbidden</source>
        <extracomment>Outcome of a delivery to a web-hook: the settings of the nodes do not allow this address.</extracomment>
        <translation>interdit</translation>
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
        <translation>Le destinataire a répondu avec le statut %1.</translation>
    </message>
    <message>
        <source>The receiver did not respond within %1.</source>
        <extracomment>%1: a duration, such as &quot;10.0 s&quot;.</extracomment>
        <translation>Le destinataire n’a pas répondu dans un délai de %1.</translation>
    </message>
</context>
<context>
    <name>nesoi::Dialog</name>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
</context>
<context>
    <name>nesoi::DiffView</name>
    <message>
        <source>&amp;Next Change</source>
        <translation>Modification &amp;suivante</translation>
    </message>
    <message>
        <source>&amp;Previous Change</source>
        <translation>Modification &amp;précédente</translation>
    </message>
    <message>
        <source>&amp;Side by Side</source>
        <extracomment>Shows the texts before and after a change next to each other, instead of one below the other.</extracomment>
        <translation>&amp;Côte à côte</translation>
    </message>
    <message>
        <source>Before</source>
        <extracomment>Title of the text before a change.</extracomment>
        <translation>Avant</translation>
    </message>
    <message>
        <source>After</source>
        <extracomment>Title of the text after a change.</extracomment>
        <translation>Après</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Modifications</translation>
    </message>
    <message>
        <source>Nothing has changed.</source>
        <translation>Rien n’a changé.</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) added</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>%n ligne ajoutée</numerusform>
            <numerusform>%n lignes ajoutées</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) removed</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>%n ligne supprimée</numerusform>
            <numerusform>%n lignes supprimées</numerusform>
        </translation>
    </message>
    <message>
        <source>No changes</source>
        <translation>Aucune modification</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <extracomment>&quot;3 lines added, 1 line removed&quot;</extracomment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <extracomment>The selected change in a text: &quot;Change 2 of 5&quot;.</extracomment>
        <translation>Modification %1 sur %2</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Afficher les secrets</translation>
    </message>
    <message>
        <source>All lines</source>
        <extracomment>Shows the unchanged lines of a text, too.</extracomment>
        <translation>Toutes les lignes</translation>
    </message>
    <message numerus="yes">
        <source>%Ln unchanged line(s)</source>
        <translation>
            <numerusform>%Ln ligne inchangée</numerusform>
            <numerusform>%Ln lignes inchangées</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentEditor</name>
    <message>
        <source>Form</source>
        <extracomment>Tab: shows a resource as a form. The other tab shows its JSON text.</extracomment>
        <translation>Formulaire</translation>
    </message>
    <message>
        <source>Text</source>
        <extracomment>Tab: shows the JSON text of a resource. The other tab shows it as a form.</extracomment>
        <translation>Texte</translation>
    </message>
    <message>
        <source>Configuration</source>
        <extracomment>Tab: shows the configuration file of an application.</extracomment>
        <translation>Configuration</translation>
    </message>
    <message>
        <source>Document</source>
        <extracomment>Tab: shows all of an application as JSON.</extracomment>
        <translation>Document</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Afficher les secrets</translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentsPage</name>
    <message>
        <source>De&amp;lete…</source>
        <translation>&amp;Supprimer…</translation>
    </message>
</context>
<context>
    <name>nesoi::EditMenu</name>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Défaire</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Rétablir</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>Co&amp;uper</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Copier</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>C&amp;oller</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>&amp;Tout sélectionner</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>É&amp;dition</translation>
    </message>
</context>
<context>
    <name>nesoi::EditSession</name>
    <message>
        <source>%1 was not saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 n’a pas été enregistré</translation>
    </message>
    <message>
        <source>Show it</source>
        <extracomment>Button: shows the resource that could not be saved.</extracomment>
        <translation>Afficher</translation>
    </message>
    <message>
        <source>What was changed elsewhere in %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Ce qui a été modifié ailleurs dans %1</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Fermer</translation>
    </message>
    <message>
        <source>When you started editing</source>
        <extracomment>Title of the version that the user began to edit.</extracomment>
        <translation>Quand vous avez commencé</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Title of the version that is stored on the server.</extracomment>
        <translation>Maintenant</translation>
    </message>
    <message>
        <source>It is not known whether %1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>On ne sait pas si %1 a été enregistré</translation>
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
        <translation>%1, modifié</translation>
    </message>
</context>
<context>
    <name>nesoi::EditorHints</name>
    <message>
        <source>Your text is kept. When you save, you can merge the two versions.</source>
        <translation>Votre texte est conservé. L’enregistrement affichera les deux, à fusionner.</translation>
    </message>
    <message>
        <source>This resource was changed elsewhere while you were editing it</source>
        <translation>Cette ressource a été modifiée ailleurs pendant que vous l’éditiez</translation>
    </message>
    <message>
        <source>Changed by %1.</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>Modifiée par %1.</translation>
    </message>
    <message>
        <source>Show what changed</source>
        <extracomment>Button: shows the difference between two texts.</extracomment>
        <translation>Afficher les modifications</translation>
    </message>
    <message>
        <source>Merge…</source>
        <extracomment>Button: merges two texts.</extracomment>
        <translation>Fusionner…</translation>
    </message>
    <message>
        <source>Take theirs</source>
        <extracomment>Button: replaces the user&apos;s own text with the one of another user.</extracomment>
        <translation>Prendre l’autre</translation>
    </message>
    <message>
        <source>This application has no schema yet</source>
        <translation>Cette application n’a pas encore de schéma</translation>
    </message>
    <message>
        <source>This schema is a proposal, based on the current configuration. After you save it, nodes refuse configurations that violate it.</source>
        <translation>Voici une proposition tirée de sa configuration actuelle. Une fois que vous l’aurez enregistrée, les nœuds refuseront les configurations non conformes.</translation>
    </message>
    <message>
        <source>This resource was deleted elsewhere</source>
        <translation>Cette ressource a été supprimée ailleurs</translation>
    </message>
    <message>
        <source>Create again…</source>
        <translation>Créer de nouveau…</translation>
    </message>
    <message>
        <source>You can read this resource, but not change it</source>
        <translation>Vous pouvez lire cette ressource, mais pas la modifier</translation>
    </message>
    <message>
        <source>This connection is read-only. To change that, open File → Connections.</source>
        <translation>Cette connexion est en lecture seule. Pour changer cela, ouvrez Fichier → Connexions.</translation>
    </message>
    <message>
        <source>Your token “%1” has no write permission on %2. Ask an administrator to grant it.</source>
        <extracomment>%1: name of a token, %2: path of a resource.</extracomment>
        <translation>Votre jeton «&#xa0;%1&#xa0;» n’a pas l’autorisation d’écrire sur %2. Demandez-la à un administrateur.</translation>
    </message>
    <message>
        <source>This resource could not be read</source>
        <translation>Impossible de lire cette ressource</translation>
    </message>
    <message>
        <source>It is not known whether your changes were saved</source>
        <translation>On ne sait pas si vos modifications ont été enregistrées</translation>
    </message>
    <message>
        <source>Your changes were not saved</source>
        <translation>Vos modifications n’ont pas été enregistrées</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Réessayer</translation>
    </message>
    <message>
        <source>You can create it again with the text that you see here.</source>
        <translation>Vous pouvez la créer de nouveau avec le texte affiché ici.</translation>
    </message>
    <message>
        <source>This resource does not exist yet. Save it to create it.</source>
        <translation>Cette ressource n’existe pas encore. Enregistrez-la pour la créer.</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportDocument</name>
    <message>
        <source>This is not a Nesoi export file.</source>
        <translation>Ce fichier n’a pas été exporté par Nesoi.</translation>
    </message>
    <message>
        <source>The file has format version %1, which this console does not support.</source>
        <translation>Le fichier est à la version %1 du format, que cette console ne connaît pas.</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportJob</name>
    <message>
        <source>The connection has changed.</source>
        <translation>La connexion a changé.</translation>
    </message>
</context>
<context>
    <name>nesoi::FileExchange</name>
    <message>
        <source>Export</source>
        <translation>Exporter</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kind of file.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importer</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>Tous les fichiers (*)</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>Exportation…</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>Progress</comment>
        <extracomment>Progress: how many of how many resources.</extracomment>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>Nothing was exported</source>
        <translation>Rien n’a été exporté</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>Impossible d’écrire %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) were exported</source>
        <translation>
            <numerusform>%Ln ressource a été exportée</numerusform>
            <numerusform>%Ln ressources ont été exportées</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>Impossible de lire %1</translation>
    </message>
    <message>
        <source>The file is too large to be a Nesoi export.</source>
        <translation>Le fichier est trop volumineux pour être une exportation de Nesoi.</translation>
    </message>
    <message>
        <source>Import %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>Importer %1</translation>
    </message>
    <message>
        <source>%1 omits resources that were deleted during the export, or that your token does not have permission to read: %2</source>
        <extracomment>%1: name of a file. %2: a list of paths.</extracomment>
        <translation>Il manque dans %1 ce qui a été supprimé entre-temps ou ce que votre jeton ne permet pas de lire&#xa0;: %2</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>Lecture de %1…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) imported from %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>
            <numerusform>%Ln ressource importée depuis %1</numerusform>
            <numerusform>%Ln ressources importées depuis %1</numerusform>
        </translation>
    </message>
    <message>
        <source>This is a context file. Choose “Import a Context File” in the File menu.</source>
        <translation>C’est un fichier de contexte. Choisissez «&#xa0;Importer un fichier de contexte&#xa0;» dans le menu Fichier.</translation>
    </message>
    <message>
        <source>This is a folder. Store it with “nesoi put /app/NAME/config FOLDER”. You can then edit its files here.</source>
        <translation>Ceci est un dossier. Enregistrez-le avec «&#xa0;nesoi put /app/NOM/config DOSSIER&#xa0;». Vous pourrez ensuite modifier ses fichiers ici.</translation>
    </message>
</context>
<context>
    <name>nesoi::FindBar</name>
    <message>
        <source>Find</source>
        <translation>Rechercher</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>Texte à rechercher</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>Respecter la &amp;casse</translation>
    </message>
    <message>
        <source>Previous match (Shift+F3)</source>
        <extracomment>Tooltip of a button that goes to the previous match of a search.</extracomment>
        <translation>Occurrence précédente (Maj+F3)</translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation>Occurrence précédente</translation>
    </message>
    <message>
        <source>Next match (F3)</source>
        <extracomment>Tooltip of a button that goes to the next match of a search.</extracomment>
        <translation>Occurrence suivante (F3)</translation>
    </message>
    <message>
        <source>Next match</source>
        <translation>Occurrence suivante</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Fermer (Échap)</translation>
    </message>
    <message>
        <source>Close the search</source>
        <translation>Fermer la recherche</translation>
    </message>
    <message>
        <source>Not found</source>
        <translation>Introuvable</translation>
    </message>
    <message>
        <source>More than %1</source>
        <extracomment>%1 is a large number of matches of a search. There are more.</extracomment>
        <translation>Plus de %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <extracomment>Which match of a search is selected: &quot;3 of 12&quot;.</extracomment>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Remplacer par</translation>
    </message>
    <message>
        <source>Replace</source>
        <extracomment>Button: replaces the selected match of a search.</extracomment>
        <translation>Remplacer</translation>
    </message>
    <message>
        <source>Replace All</source>
        <translation>Tout remplacer</translation>
    </message>
    <message numerus="yes">
        <source>%Ln replaced</source>
        <extracomment>How many matches of a search were replaced.</extracomment>
        <translation>
            <numerusform>%Ln remplacement</numerusform>
            <numerusform>%Ln remplacements</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::FirstSteps</name>
    <message>
        <source>Store a configuration</source>
        <translation>Enregistrer une configuration</translation>
    </message>
    <message>
        <source>Drop a configuration file on this window, or choose one.</source>
        <translation>Déposez un fichier de configuration sur cette fenêtre, ou choisissez-en un.</translation>
    </message>
    <message>
        <source>Choose a File…</source>
        <translation>Choisir un fichier…</translation>
    </message>
    <message>
        <source>Register a service</source>
        <translation>Inscrire un service</translation>
    </message>
    <message>
        <source>Add its first host here, or let your program register itself.</source>
        <translation>Ajoutez ici son premier hôte, ou laissez votre programme s’inscrire lui-même.</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>Nouveau service…</translation>
    </message>
    <message>
        <source>Import existing data</source>
        <translation>Importer des données existantes</translation>
    </message>
    <message>
        <source>Bring in an export of another Nesoi cluster.</source>
        <translation>Reprenez l’exportation d’un autre cluster Nesoi.</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importer…</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>La commande a été copiée.</translation>
    </message>
    <message>
        <source>Copy the Command</source>
        <translation>Copier la commande</translation>
    </message>
</context>
<context>
    <name>nesoi::FolderEditor</name>
    <message>
        <source>Files</source>
        <translation>Fichiers</translation>
    </message>
    <message>
        <source>Add File…</source>
        <translation>Ajouter un fichier…</translation>
    </message>
    <message>
        <source>Rename File…</source>
        <translation>Renommer le fichier…</translation>
    </message>
    <message>
        <source>Remove File</source>
        <translation>Supprimer le fichier</translation>
    </message>
    <message>
        <source>%1 •</source>
        <translation>%1 •</translation>
    </message>
    <message>
        <source>%1, edited</source>
        <translation>%1, modifié</translation>
    </message>
    <message>
        <source>New File</source>
        <translation>Nouveau fichier</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>Renommer %1</translation>
    </message>
    <message>
        <source>The path in the folder, such as sites/shop.conf</source>
        <translation>Le chemin dans le dossier, par exemple sites/shop.conf</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>OK</translation>
    </message>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <translation>«&#xa0;%1&#xa0;» existe déjà. Choisissez un autre nom.</translation>
    </message>
</context>
<context>
    <name>nesoi::HandOverDialog</name>
    <message>
        <source>Hand over the vote of %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Transférer la voix de %1&#xa0;?</translation>
    </message>
    <message>
        <source>New voter</source>
        <translation>Nouveau votant</translation>
    </message>
    <message>
        <source>The other voters keep their votes. Checking that they are running takes a few seconds.</source>
        <translation>Les autres votants gardent leur voix. Vérifier qu’ils sont en marche prend quelques secondes.</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote</source>
        <translation>&amp;Transférer la voix</translation>
    </message>
    <message>
        <source>All running nodes have a vote already. Add a node first.</source>
        <translation>Tous les nœuds en marche ont déjà une voix. Ajoutez d’abord un nœud.</translation>
    </message>
    <message>
        <source>The voters have changed meanwhile. Close this dialog, and check them.</source>
        <translation>Les votants ont changé entre-temps. Fermez cette fenêtre et vérifiez-les.</translation>
    </message>
    <message>
        <source>Nothing was changed, because %1 is silent. Check that it is running.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Rien n’a été modifié, car %1 est silencieux. Vérifiez qu’il est en marche.</translation>
    </message>
    <message>
        <source>The handover has begun. It is complete once no outgoing voter is listed.</source>
        <translation>Le transfert a commencé. Il est terminé dès qu’aucun votant sortant n’est listé.</translation>
    </message>
</context>
<context>
    <name>nesoi::HitModel</name>
    <message>
        <source>Names, tokens and the values that come from a file are not replaced here.</source>
        <translation>Les noms, les jetons et les valeurs issues d’un fichier ne sont pas remplacés ici.</translation>
    </message>
</context>
<context>
    <name>nesoi::HookForm</name>
    <message>
        <source>Address of the receiver</source>
        <translation>Adresse du destinataire</translation>
    </message>
    <message>
        <source>Nesoi sends a request to this URL after each change.</source>
        <translation>Nesoi envoie une requête à cette URL après chaque modification.</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>Secret</translation>
    </message>
    <message>
        <source>The receiver uses the secret to verify that a notification comes from Nesoi. Copy a new secret before you save: it will not be shown again.</source>
        <translation>Il permet au destinataire de vérifier qu’une notification vient de Nesoi. Copiez un nouveau secret avant d’enregistrer : il ne sera plus affiché.</translation>
    </message>
    <message>
        <source>Also notify on heartbeats</source>
        <extracomment>Check box of a web-hook. Heartbeats are repeated registrations of a host that change nothing.</extracomment>
        <translation>Avertir aussi des heartbeats</translation>
    </message>
    <message>
        <source>Hosts that send heartbeats cause a notification every few seconds.</source>
        <translation>Les hôtes qui envoient des heartbeats déclenchent une notification toutes les quelques secondes.</translation>
    </message>
    <message>
        <source>A program</source>
        <extracomment>The receiver of a web-hook is a program, and not a chat service such as Slack.</extracomment>
        <translation>Un programme</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Destinataire</translation>
    </message>
    <message>
        <source>A chat service gets human-readable messages. Its address is a secret, so only the beginning is shown after you save.</source>
        <translation>Une messagerie reçoit des messages pour des personnes. Son adresse est un secret, donc seul son début est réaffiché.</translation>
    </message>
    <message>
        <source>End each message with a link to the web page</source>
        <extracomment>Check box of a web-hook for a chat.</extracomment>
        <translation>Terminer chaque message par un lien vers la page web</translation>
    </message>
    <message>
        <source>The nodes need the option --public-url for this.</source>
        <translation>Pour cela, les nœuds ont besoin de l’option --public-url.</translation>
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
        <translation>Filtrer par objet observé, nom ou point d’accès</translation>
    </message>
    <message>
        <source>New Web-hook…</source>
        <translation>Nouveau web-hook…</translation>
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
        <translation>Pas encore de web-hooks</translation>
    </message>
    <message>
        <source>A web-hook watches an application or a service. Whenever that changes, Nesoi sends a request to a URL that you choose.</source>
        <translation>Un web-hook observe une application ou un service&#xa0;: à chaque modification, Nesoi envoie une requête à une URL de votre choix.</translation>
    </message>
    <message>
        <source>The filter searches watched resources, names and endpoints. A web-hook must contain all the words.</source>
        <translation>La recherche porte sur ce qui est observé, les noms et les points d’accès&#xa0;; chaque web-hook doit contenir tous les mots.</translation>
    </message>
    <message>
        <source>Reading web-hooks…</source>
        <translation>Lecture des web-hooks…</translation>
    </message>
    <message>
        <source>Web-hooks appear as soon as a node can be reached.</source>
        <translation>Les web-hooks s’affichent dès qu’un nœud répond.</translation>
    </message>
    <message>
        <source>No web-hook watches %1</source>
        <translation>Aucun web-hook n’observe %1</translation>
    </message>
    <message>
        <source>Create one, and Nesoi sends a request to a URL of your choice after every change.</source>
        <translation>Créez-en un, et Nesoi enverra une requête à une URL de votre choix à chaque modification.</translation>
    </message>
    <message>
        <source>All</source>
        <extracomment>Filter: all web-hooks.</extracomment>
        <translation>Tous</translation>
    </message>
    <message>
        <source>Show the web-hooks of all applications and services</source>
        <translation>Afficher les web-hooks de toutes les applications et de tous les services</translation>
    </message>
    <message>
        <source>Only for %1</source>
        <extracomment>Filter: only web-hooks that watch %1 (&quot;/app/shop&quot;).</extracomment>
        <translation>Seulement pour %1</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>Filter: web-hooks whose last deliveries have failed. %1: their number.</extracomment>
        <translation>En échec</translation>
    </message>
    <message>
        <source>Failing (%1)</source>
        <translation>En échec (%1)</translation>
    </message>
    <message>
        <source>No web-hook is failing</source>
        <translation>Aucun web-hook en échec</translation>
    </message>
    <message>
        <source>All receivers accept their notifications.</source>
        <translation>Tous les destinataires acceptent leurs notifications.</translation>
    </message>
    <message>
        <source>No web-hook is known to be failing</source>
        <translation>Aucun web-hook en échec n’est connu</translation>
    </message>
</context>
<context>
    <name>nesoi::HookModel</name>
    <message>
        <source>idle</source>
        <extracomment>State of a web-hook: no notification was sent to it yet.</extracomment>
        <translation>inactif</translation>
    </message>
    <message>
        <source>healthy</source>
        <extracomment>State of a web-hook: the last notification was received.</extracomment>
        <translation>en bonne santé</translation>
    </message>
    <message>
        <source>retrying</source>
        <extracomment>State of a web-hook: the last delivery failed and will be repeated.</extracomment>
        <translation>nouvelle tentative</translation>
    </message>
    <message>
        <source>failing</source>
        <extracomment>State of a web-hook: deliveries failed for too long, and have stopped.</extracomment>
        <translation>en échec</translation>
    </message>
    <message>
        <source>Last response: %1.</source>
        <extracomment>Result of the last delivery to a web-hook: %1 is an HTTP status code, such as 503, or a word such as &quot;timeout&quot;.</extracomment>
        <translation>Dernière réponse&#xa0;: %1.</translation>
    </message>
    <message>
        <source>Next attempt: %1.</source>
        <extracomment>When a delivery to a web-hook will be repeated: %1 is a date and time.</extracomment>
        <translation>Prochaine tentative&#xa0;: %1.</translation>
    </message>
    <message>
        <source>Watches</source>
        <extracomment>Title of a column: the resource that a web-hook watches, &quot;/app/shop&quot;.</extracomment>
        <translation>Observe</translation>
    </message>
    <message>
        <source>Web-hook</source>
        <extracomment>Title of a column: the name of a web-hook.</extracomment>
        <translation>Web-hook</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <extracomment>Title of a column: the URL to which a web-hook&apos;s notifications are sent.</extracomment>
        <translation>Point d’accès</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: the delivery state of a web-hook, such as &quot;healthy&quot; or &quot;retrying&quot;.</extracomment>
        <translation>État</translation>
    </message>
    <message>
        <source>Failures</source>
        <extracomment>Title of a column: how many deliveries in a row have failed.</extracomment>
        <translation>Échecs</translation>
    </message>
    <message>
        <source>Last delivery</source>
        <extracomment>Title of a column: when the last notification was sent to a web-hook.</extracomment>
        <translation>Dernière livraison</translation>
    </message>
    <message>
        <source>last failed</source>
        <extracomment>State of a web-hook: the last attempt, a test, failed, and no other notification is pending.</extracomment>
        <translation>échec au dernier essai</translation>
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
        <translation>&amp;Nouveau web-hook…</translation>
    </message>
    <message>
        <source>Show &amp;Watched Resource</source>
        <translation>Afficher la ressource &amp;observée</translation>
    </message>
    <message>
        <source>No web-hook selected</source>
        <translation>Aucun web-hook sélectionné</translation>
    </message>
    <message>
        <source>Choose one in the list to edit it and to see its recent deliveries.</source>
        <translation>Choisissez-en un dans la liste pour le voir et le modifier, et voir ce qui lui a été envoyé récemment.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) selected</source>
        <translation>
            <numerusform>%Ln web-hook sélectionné</numerusform>
            <numerusform>%Ln web-hooks sélectionnés</numerusform>
        </translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Tab: the notifications that were sent to a web-hook.</extracomment>
        <translation>Livraisons</translation>
    </message>
</context>
<context>
    <name>nesoi::HostForm</name>
    <message>
        <source>Name of the address</source>
        <translation>Nom de l’adresse</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Add Address</source>
        <translation>Ajouter une adresse</translation>
    </message>
    <message>
        <source>Remove this address</source>
        <translation>Supprimer cette adresse</translation>
    </message>
    <message>
        <source>Addresses</source>
        <extracomment>Heading of a list: where other programs reach a host.</extracomment>
        <translation>Adresses</translation>
    </message>
    <message>
        <source>Other programs find the host here. Each address has a name.</source>
        <translation>C’est ici que les autres programmes trouvent l’hôte. Chaque adresse a un nom.</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>secondes</translation>
    </message>
    <message>
        <source>minutes</source>
        <translation>minutes</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>heures</translation>
    </message>
    <message>
        <source>days</source>
        <translation>jours</translation>
    </message>
    <message>
        <source>Expire after no heartbeat for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>Expire sans heartbeat pendant</translation>
    </message>
    <message>
        <source>The host must register again within this time. Otherwise, it counts as expired.</source>
        <translation>L’hôte doit s’inscrire de nouveau dans ce délai. Sinon, il est considéré comme expiré.</translation>
    </message>
    <message>
        <source>Delete after being expired for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>Est supprimé s’il a expiré depuis</translation>
    </message>
    <message>
        <source>Without this, an expired host stays in the list.</source>
        <translation>Sans cela, un hôte expiré reste dans la liste.</translation>
    </message>
    <message>
        <source>Is the master of the service</source>
        <extracomment>Check box: one host of a service can be its master.</extracomment>
        <translation>Est le maître du service</translation>
    </message>
    <message>
        <source>Clients that need exactly one host of the service use this one.</source>
        <translation>Les clients qui ont besoin d’un seul hôte du service utilisent celui-ci.</translation>
    </message>
    <message>
        <source>second</source>
        <extracomment>Units of time after the number 1.</extracomment>
        <translation>seconde</translation>
    </message>
    <message>
        <source>minute</source>
        <translation>minute</translation>
    </message>
    <message>
        <source>hour</source>
        <translation>heure</translation>
    </message>
    <message>
        <source>day</source>
        <translation>jour</translation>
    </message>
</context>
<context>
    <name>nesoi::HostList</name>
    <message>
        <source>Hosts of %1</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>Hôtes de %1</translation>
    </message>
    <message>
        <source>New Host…</source>
        <translation>Nouvel hôte…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln hôte</numerusform>
            <numerusform>%Ln hôtes</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has no hosts any more</source>
        <translation>%1 n’a plus d’hôtes</translation>
    </message>
    <message>
        <source>%1 has no hosts</source>
        <translation>%1 n’a pas d’hôtes</translation>
    </message>
    <message>
        <source>Reading hosts…</source>
        <translation>Lecture des hôtes…</translation>
    </message>
    <message>
        <source>Hosts appear as soon as a node can be reached.</source>
        <translation>Les hôtes s’affichent dès qu’un nœud répond.</translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>Hôtes expirés</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired host(s)</source>
        <translation>
            <numerusform>%Ln hôte expiré</numerusform>
            <numerusform>%Ln hôtes expirés</numerusform>
        </translation>
    </message>
    <message>
        <source>No host has expired</source>
        <translation>Aucun hôte n’a expiré</translation>
    </message>
    <message>
        <source>No host has missed its heartbeats.</source>
        <translation>Tous les hôtes envoient leurs heartbeats.</translation>
    </message>
    <message>
        <source>Filter by name, label or endpoint</source>
        <translation>Filtrer par nom, étiquette ou point d’accès</translation>
    </message>
    <message>
        <source>The filter searches names, labels and endpoints. A host must contain all the words.</source>
        <translation>La recherche porte sur les noms, les étiquettes et les points d’accès&#xa0;; chaque hôte doit contenir tous les mots.</translation>
    </message>
    <message>
        <source>Filter by service, name, label or endpoint</source>
        <translation>Filtrer par service, nom, étiquette ou point d’accès</translation>
    </message>
    <message>
        <source>The filter searches services, names, labels and endpoints. A host must contain all the words.</source>
        <translation>La recherche porte sur les services, les noms, les étiquettes et les points d’accès&#xa0;; chaque hôte doit contenir tous les mots.</translation>
    </message>
    <message>
        <source>A host appears as soon as a healthy instance registers, or you create one.</source>
        <translation>Un hôte apparaît dès qu’une instance saine s’enregistre ou que vous en créez un.</translation>
    </message>
</context>
<context>
    <name>nesoi::HostModel</name>
    <message>
        <source>alive</source>
        <extracomment>State of a host: its last heartbeat is within its lifetime (TTL), or it has no lifetime.</extracomment>
        <translation>vivant</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>expiré</translation>
    </message>
    <message>
        <source>master</source>
        <extracomment>Of a host: it is the master of its service.</extracomment>
        <translation>maître</translation>
    </message>
    <message>
        <source>outdated</source>
        <extracomment>Of a host: it says that it is the master, but another host has said so more recently.</extracomment>
        <translation>dépassé</translation>
    </message>
    <message>
        <source>This host claims to be the master, but another host made that claim later. Clients use the other host.</source>
        <translation>Il se dit maître, mais un autre hôte l’a dit après lui&#xa0;: les clients se fient à cet autre.</translation>
    </message>
    <message>
        <source>Host</source>
        <extracomment>Title of a column: the name of a host of a service.</extracomment>
        <translation>Hôte</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a host is alive or expired.</extracomment>
        <translation>État</translation>
    </message>
    <message>
        <source>Endpoints</source>
        <extracomment>Title of a column: the URLs of a host.</extracomment>
        <translation>Points d’accès</translation>
    </message>
    <message>
        <source>Master</source>
        <extracomment>Title of a column: whether the host is the master.</extracomment>
        <translation>Maître</translation>
    </message>
    <message>
        <source>TTL</source>
        <extracomment>Title of a column: how long a host stays alive without a heartbeat (time to live).</extracomment>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when the host was last changed or sent its last heartbeat.</extracomment>
        <translation>Mise à jour</translation>
    </message>
    <message>
        <source>Configuration</source>
        <extracomment>Title of a column: which versions of which applications a host uses, such as &quot;shop: 3f9c2ab&quot;.</extracomment>
        <translation>Configuration</translation>
    </message>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the service to which a host belongs.</extracomment>
        <translation>Service</translation>
    </message>
    <message>
        <source>It uses the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>Il utilise %1 dans sa version du %2.</translation>
    </message>
    <message>
        <source>It has refused the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>Il a refusé %1 dans sa version du %2.</translation>
    </message>
    <message>
        <source>Labels</source>
        <extracomment>Title of a column: the labels of a host, such as &quot;canary&quot;.</extracomment>
        <translation>Étiquettes</translation>
    </message>
    <message>
        <source>Its --verify command did not accept the change.</source>
        <translation>Sa commande --verify n’a pas accepté la modification.</translation>
    </message>
    <message>
        <source>Its --verify command refused the change with exit code %1.</source>
        <translation>Sa commande --verify refuse la modification avec le code de sortie %1.</translation>
    </message>
    <message>
        <source>Its program cannot be started with the change.</source>
        <translation>Son programme ne peut pas démarrer avec la modification.</translation>
    </message>
    <message>
        <source>Its program exited with code %1 after the change.</source>
        <translation>Son programme s’est terminé avec le code de sortie %1 depuis la modification.</translation>
    </message>
    <message>
        <source>Its health check has failed since the change.</source>
        <extracomment>The health check of an instance.</extracomment>
        <translation>Son contrôle de santé a échoué après la modification.</translation>
    </message>
    <message>
        <source>It cannot write the new file.</source>
        <translation>Il ne peut pas écrire le nouveau fichier.</translation>
    </message>
    <message>
        <source>Its template cannot be rendered with the change.</source>
        <translation>Son modèle ne peut pas être généré avec la modification.</translation>
    </message>
    <message>
        <source>Its --reload or --restart command failed with the change.</source>
        <translation>Sa commande --reload ou --restart a échoué avec la modification.</translation>
    </message>
    <message>
        <source>It expired after the change.</source>
        <translation>Il a expiré depuis la modification.</translation>
    </message>
    <message>
        <source>It has restarted repeatedly since the change.</source>
        <translation>Il a redémarré en boucle depuis la modification.</translation>
    </message>
    <message>
        <source>It exited and did not register again in time.</source>
        <translation>Il s’est arrêté et ne s’est pas réinscrit à temps.</translation>
    </message>
    <message>
        <source>It did not become healthy in time after the change.</source>
        <translation>Il n’a pas été en bonne santé à temps avec la modification.</translation>
    </message>
    <message>
        <source>out of service</source>
        <extracomment>State of a host: a user has hidden it from clients, for example to repair it.</extracomment>
        <translation>hors service</translation>
    </message>
    <message>
        <source>It cannot get a secret, or cannot write it into the file.</source>
        <translation>Il ne peut pas obtenir un secret, ou ne peut pas l’écrire dans le fichier.</translation>
    </message>
    <message>
        <source>A metric exceeded its limit: %1</source>
        <extracomment>%1: English text with the name of a metric, its value and its limit.</extracomment>
        <translation>Une métrique a dépassé sa limite&#xa0;: %1</translation>
    </message>
    <message>
        <source>A metric had no value: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>Une métrique n’avait pas de valeur&#xa0;: %1</translation>
    </message>
    <message>
        <source>The change can no longer be stored: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>La modification ne peut plus être enregistrée&#xa0;: %1</translation>
    </message>
    <message>
        <source>Its patches cannot be applied together.</source>
        <translation>Ses patchs ne peuvent pas être appliqués ensemble.</translation>
    </message>
    <message>
        <source>held by the floor</source>
        <extracomment>State of a host: it has expired, but clients still get it, because its service has too few live hosts.</extracomment>
        <translation>retenu par le plancher</translation>
    </message>
    <message>
        <source>A site was lost: %1</source>
        <extracomment>A site is a data centre, for example. %1: English text that names it.</extracomment>
        <translation>Un site a été perdu&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 (refused %2)</source>
        <extracomment>About a host. %1: such as &quot;shop: 3f9c2ab&quot;; %2: the name of a later version.</extracomment>
        <translation>%1 (a refusé %2)</translation>
    </message>
</context>
<context>
    <name>nesoi::HttpClient</name>
    <message>
        <source>Nothing is listening at %1.</source>
        <translation>Rien ne répond à %1.</translation>
    </message>
    <message>
        <source>Cannot resolve the host name in %1.</source>
        <translation>Impossible de résoudre le nom d’hôte dans %1.</translation>
    </message>
    <message>
        <source>%1 cannot be reached.</source>
        <translation>%1 est injoignable.</translation>
    </message>
    <message>
        <source>%1 did not respond in time.</source>
        <translation>%1 n’a pas répondu à temps.</translation>
    </message>
    <message>
        <source>The connection to %1 was lost before it responded.</source>
        <translation>La connexion à %1 a été perdue avant la réponse.</translation>
    </message>
    <message>
        <source>The response from %1 is too large.</source>
        <translation>La réponse de %1 est trop grande.</translation>
    </message>
    <message>
        <source>%1 has no certificate that this computer trusts.</source>
        <translation>%1 n’a pas de certificat auquel cet ordinateur fait confiance.</translation>
    </message>
    <message>
        <source>The response from %1 (status %2) is not from a Nesoi node. Check the address, and any proxy in front of the node.</source>
        <extracomment>%1 is an address. %2 is an HTTP status code, such as 302.</extracomment>
        <translation>La réponse de %1 (statut %2) ne provient pas d’un nœud Nesoi. Vérifiez l’adresse et tout proxy placé devant le nœud.</translation>
    </message>
</context>
<context>
    <name>nesoi::ImportPlan</name>
    <message>
        <source>Skipped, because they are not applications, schemas, hosts or web-hooks: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>Omis, car ce ne sont ni des applications, ni des schémas, ni des hôtes, ni des web-hooks&#xa0;: %1</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>Le fichier est incomplet&#xa0;: son champ «&#xa0;gaps&#xa0;» indique ce qui manque.</translation>
    </message>
    <message>
        <source>“config” does not match the file, so programs will not get the file. In an export, edit the file&apos;s “text” and remove “config”.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>« config » ne correspond pas au fichier, les programmes ne recevront donc pas le fichier. Dans un export, modifiez son « text » et supprimez « config ».</translation>
    </message>
</context>
<context>
    <name>nesoi::InstanceModel</name>
    <message>
        <source>Instance</source>
        <translation>Instance</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the version of a configuration that an instance runs.</extracomment>
        <translation>Version</translation>
    </message>
    <message>
        <source>Patches</source>
        <extracomment>Title of a column: the entries of the field “for” that apply to an instance.</extracomment>
        <translation>Patchs</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Site</source>
        <extracomment>Title of a column: a data centre, for example.</extracomment>
        <translation>Site</translation>
    </message>
    <message>
        <source>Since %1</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Depuis le %1</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why an instance has its state or its version.</extracomment>
        <translation>Motif</translation>
    </message>
    <message>
        <source>waiting</source>
        <extracomment>State of an instance: it has no configuration yet.</extracomment>
        <translation>en attente</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>démarre</translation>
    </message>
    <message>
        <source>serving</source>
        <extracomment>State of an instance: it is healthy, and gets requests.</extracomment>
        <translation>en service</translation>
    </message>
    <message>
        <source>unhealthy</source>
        <translation>défaillante</translation>
    </message>
    <message>
        <source>restarting</source>
        <translation>redémarre</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>plantée</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>arrêtée</translation>
    </message>
    <message>
        <source>silent</source>
        <extracomment>State of an instance: its heartbeats have stopped.</extracomment>
        <translation>silencieuse</translation>
    </message>
    <message>
        <source>token refused</source>
        <translation>jeton refusé</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>stored (%1)</source>
        <extracomment>These are about the version of a configuration that an instance runs. %1: its name, such as 3f9c2ab.</extracomment>
        <translation>enregistrée (%1)</translation>
    </message>
    <message>
        <source>unconfirmed (%1)</source>
        <translation>non confirmée (%1)</translation>
    </message>
    <message>
        <source>trying (%1)</source>
        <translation>à l’essai (%1)</translation>
    </message>
    <message>
        <source>old (%1)</source>
        <translation>ancienne (%1)</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>The version of an instance that has no configuration.</extracomment>
        <translation>aucune</translation>
    </message>
    <message>
        <source>Its file is current, but its program was not restarted or signalled.</source>
        <translation>Son fichier est à jour, mais son programme n’a pas été redémarré et n’a reçu aucun signal.</translation>
    </message>
    <message>
        <source>Its token may not read the application.</source>
        <translation>Son jeton n’a pas le droit de lire l’application.</translation>
    </message>
    <message>
        <source>It is still reading the application.</source>
        <extracomment>These say why an instance has no configuration.</extracomment>
        <translation>Elle lit encore l’application.</translation>
    </message>
    <message>
        <source>The application does not exist.</source>
        <translation>L’application n’existe pas.</translation>
    </message>
    <message>
        <source>It cannot get a secret.</source>
        <translation>Elle ne peut pas obtenir un secret.</translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesLine</name>
    <message numerus="yes">
        <source>%1, %Ln refused</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln refus</numerusform>
            <numerusform>%1, %Ln refus</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln in a rollout</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln en déploiement</numerusform>
            <numerusform>%1, %Ln en déploiement</numerusform>
        </translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>Aucune instance n’est en service</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>Santé et version en cours inconnues</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>%L1 sur %Ln instance en bonne santé</numerusform>
            <numerusform>%L1 sur %Ln instances en bonne santé</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1, pour autant qu’on sache</translation>
    </message>
    <message>
        <source>Stored version on %L1 of %L2</source>
        <extracomment>%1 and %2: numbers of instances.</extracomment>
        <translation>Version enregistrée&#xa0;: %L1 sur %L2</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln unconfirmed</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln non confirmée</numerusform>
            <numerusform>%1, %Ln non confirmées</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesTab</name>
    <message>
        <source>Instances</source>
        <extracomment>Title of a tab: the running copies of an application&apos;s program.</extracomment>
        <translation>Instances</translation>
    </message>
    <message>
        <source>Restore Working Version…</source>
        <translation>Rétablir la bonne version…</translation>
    </message>
    <message>
        <source>Taking turns: %L1 done, %L2 trying, %L3 waiting</source>
        <extracomment>Instances get a change one after the other. %1, %2 and %3: their numbers.</extracomment>
        <translation>À tour de rôle&#xa0;: %L1 à jour, %L2 à l’essai, %L3 en attente</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>Ce nœud est trop ancien pour lister les instances. Mettez-le à jour vers la version 0.5.0 ou ultérieure.</translation>
    </message>
    <message>
        <source>No instance is registered. Start one with: %1</source>
        <extracomment>%1: a command.</extracomment>
        <translation>Aucune instance n’est enregistrée. Démarrez-en une avec&#xa0;: %1</translation>
    </message>
    <message>
        <source>Hurry…</source>
        <extracomment>Button: gives a change to all instances at once, instead of one after the other.</extracomment>
        <translation>Accélérer…</translation>
    </message>
    <message>
        <source>See the Overview for more.</source>
        <extracomment>After the worst problem of an application. “Overview” is a page.</extracomment>
        <translation>La vue d’ensemble en dit plus.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln site(s) without a live instance: %1.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>
            <numerusform>%Ln site n’a aucune instance active&#xa0;: %1.</numerusform>
            <numerusform>%Ln sites n’ont aucune instance active&#xa0;: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Hide Difference</source>
        <extracomment>Button: shows or hides how two versions of a configuration differ.</extracomment>
        <translation>Masquer la différence</translation>
    </message>
    <message>
        <source>Show Difference</source>
        <translation>Afficher la différence</translation>
    </message>
    <message>
        <source>This version has failed on its canaries. If it is bad, the whole service will fail.</source>
        <translation>Cette version a échoué sur ses instances canari. Si elle est défectueuse, tout le service tombera en panne.</translation>
    </message>
</context>
<context>
    <name>nesoi::JsonEditor</name>
    <message>
        <source>F&amp;ormat</source>
        <extracomment>Formats the JSON text with line breaks and indentation.</extracomment>
        <translation>Mettre e&amp;n forme</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Défaire</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Rétablir</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>Co&amp;uper</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Copier</translation>
    </message>
    <message>
        <source>P&amp;aste</source>
        <translation>C&amp;oller</translation>
    </message>
    <message>
        <source>F&amp;ind…</source>
        <translation>&amp;Rechercher…</translation>
    </message>
    <message>
        <source>Find &amp;Next</source>
        <translation>Occurrence su&amp;ivante</translation>
    </message>
    <message>
        <source>Find &amp;Previous</source>
        <translation>Occurrence &amp;précédente</translation>
    </message>
    <message>
        <source>&amp;Go to Line…</source>
        <translation>Aller à la li&amp;gne…</translation>
    </message>
    <message>
        <source>Go to &amp;Error</source>
        <extracomment>Goes to the error in the JSON text.</extracomment>
        <translation>Aller à l’&amp;erreur</translation>
    </message>
    <message>
        <source>Zoom In</source>
        <extracomment>Increases the font size.</extracomment>
        <translation>Agrandir</translation>
    </message>
    <message>
        <source>Zoom Out</source>
        <translation>Réduire</translation>
    </message>
    <message>
        <source>Normal Size</source>
        <extracomment>Resets the font size.</extracomment>
        <translation>Taille normale</translation>
    </message>
    <message>
        <source>Errors in the text</source>
        <translation>Erreurs dans le texte</translation>
    </message>
    <message>
        <source>Cursor position</source>
        <translation>Position du curseur</translation>
    </message>
    <message>
        <source>JSON text</source>
        <translation>Texte JSON</translation>
    </message>
    <message>
        <source>%1:%2 %3</source>
        <extracomment>The position of an error (line and column) and its description: &quot;3:14 This bracket is never closed.&quot;</extracomment>
        <translation>%1:%2 %3</translation>
    </message>
    <message>
        <source>Go to Line</source>
        <translation>Aller à la ligne</translation>
    </message>
    <message>
        <source>Line, from 1 to %1:</source>
        <translation>Ligne, de 1 à %1&#xa0;:</translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <extracomment>The position of the text cursor.</extracomment>
        <translation>Ligne %1, colonne %2</translation>
    </message>
    <message>
        <source>Rep&amp;lace…</source>
        <translation>Remp&amp;lacer…</translation>
    </message>
    <message>
        <source>&amp;Wrap Lines</source>
        <translation>Re&amp;tour à la ligne</translation>
    </message>
    <message numerus="yes">
        <source>%1 (%Ln more error(s))</source>
        <extracomment>%1: the description of one error.</extracomment>
        <translation>
            <numerusform>%1 (%Ln autre erreur)</numerusform>
            <numerusform>%1 (%Ln autres erreurs)</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (Warnings: %2)</source>
        <extracomment>%1: the description of one warning. %2: the number of all.</extracomment>
        <translation>%1 (avertissements&#xa0;: %2)</translation>
    </message>
</context>
<context>
    <name>nesoi::LanguageMenu</name>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Langue</translation>
    </message>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the language of the desktop.</extracomment>
        <translation>&amp;Suivre le système</translation>
    </message>
</context>
<context>
    <name>nesoi::ListPage</name>
    <message>
        <source>This cluster is open to everyone</source>
        <translation>Ce cluster est ouvert à tous</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything, without a token. To protect the cluster, start its nodes with a cluster key. Create the key with nesoid --new-cluster-key FILE.</source>
        <translation>Quiconque atteint un nœud peut tout lire et tout modifier, sans jeton. Pour protéger le cluster, démarrez ses nœuds avec une clé de cluster&#xa0;: nesoid --new-cluster-key FILE en crée une.</translation>
    </message>
    <message>
        <source>The list cannot be shown</source>
        <translation>Impossible d’afficher la liste</translation>
    </message>
    <message>
        <source>This page needs release 0.3.0. Upgrade the nodes.</source>
        <translation>Cette page nécessite la version 0.3.0. Mettez les nœuds à niveau.</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>Accès refusé</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>Lecture des ressources…</translation>
    </message>
</context>
<context>
    <name>nesoi::MainWindow</name>
    <message>
        <source>Nesoi Console</source>
        <extracomment>Name of the program, in the title of the window. Do not translate &quot;Nesoi&quot;.</extracomment>
        <translation>Console Nesoi</translation>
    </message>
    <message>
        <source>%1 can&apos;t be reached</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 est injoignable</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>Connexion à %1…</translation>
    </message>
    <message>
        <source>About Nesoi</source>
        <translation>À propos de Nesoi</translation>
    </message>
    <message>
        <source>Release %1, with Qt %2</source>
        <extracomment>%1 is this program&apos;s version, %2 that of the Qt library.</extracomment>
        <translation>Version %1, avec Qt %2</translation>
    </message>
    <message>
        <source>Shows and edits what a Nesoi cluster holds: applications and their configuration, services and their hosts, web-hooks. Nesoi is Greek for islands.</source>
        <translation>Affiche et modifie ce que contient un cluster Nesoi&#xa0;: les applications et leur configuration, les services et leurs hôtes, les web-hooks. Nesoi signifie «&#xa0;îles&#xa0;» en grec.</translation>
    </message>
    <message>
        <source>Free software under the Apache License 2.0.</source>
        <translation>Logiciel libre sous licence Apache 2.0.</translation>
    </message>
    <message>
        <source>&amp;Sign In…</source>
        <translation>Ouvrir une &amp;session…</translation>
    </message>
    <message>
        <source>&amp;Use HTTPS</source>
        <translation>&amp;Utiliser HTTPS</translation>
    </message>
    <message>
        <source>%1 needs a token</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 nécessite un jeton</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberDetail</name>
    <message>
        <source>Release %1</source>
        <extracomment>Software version of a cluster member.</extracomment>
        <translation>Version %1</translation>
    </message>
    <message>
        <source>priority %1</source>
        <extracomment>Priority of a cluster member in the election of the leader. %1 is a number.</extracomment>
        <translation>priorité %1</translation>
    </message>
    <message numerus="yes">
        <source>started %n time(s)</source>
        <extracomment>How often a cluster member has been started.</extracomment>
        <translation>
            <numerusform>démarré %n fois</numerusform>
            <numerusform>démarré %n fois</numerusform>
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
        <translation>Aucun nœud sélectionné</translation>
    </message>
    <message>
        <source>Choose one on the map or in the table.</source>
        <translation>Choisissez-en un sur la carte ou dans le tableau.</translation>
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
        <translation>De combien son horloge avance sur celle du nœud auquel la console parle.</translation>
    </message>
    <message>
        <source>Address</source>
        <extracomment>Title of a column: the address of a member of the cluster.</extracomment>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Role</source>
        <extracomment>Title of a column: whether a member is the leader or a voter, and whether the console is connected to it.</extracomment>
        <translation>Rôle</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a member is alive.</extracomment>
        <translation>État</translation>
    </message>
    <message>
        <source>Clock</source>
        <extracomment>Title of a column: how far a member&apos;s clock is ahead.</extracomment>
        <translation>Horloge</translation>
    </message>
    <message>
        <source>Release</source>
        <extracomment>Title of a column: the version of a member&apos;s software.</extracomment>
        <translation>Version</translation>
    </message>
    <message>
        <source>Lag</source>
        <extracomment>Title of a column: whether a member has all changes.</extracomment>
        <translation>Retard</translation>
    </message>
    <message>
        <source>A node lags if it has not compared its data with another node for a minute.</source>
        <translation>Un nœud est en retard s’il n’a pas comparé ses données avec un autre depuis une minute.</translation>
    </message>
    <message>
        <source>Memory</source>
        <extracomment>Title of a column: how much memory a member uses.</extracomment>
        <translation>Mémoire</translation>
    </message>
    <message>
        <source>unknown</source>
        <extracomment>Of the memory or the number of resources of a member.</extracomment>
        <translation>inconnu</translation>
    </message>
    <message>
        <source>Resources</source>
        <extracomment>Title of a column: how many resources a member stores.</extracomment>
        <translation>Ressources</translation>
    </message>
    <message>
        <source>Applications, schemas, web-hooks, hosts, and the marks of hosts that are out of service.</source>
        <translation>Applications, schémas, web-hooks, hôtes et marques des hôtes hors service.</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberTexts</name>
    <message>
        <source>alive</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>vivant</translation>
    </message>
    <message>
        <source>suspect</source>
        <extracomment>State of a member of the cluster: it has sent nothing for longer than usual</extracomment>
        <translation>suspect</translation>
    </message>
    <message>
        <source>dead</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>mort</translation>
    </message>
    <message>
        <source>left</source>
        <extracomment>State of a member of the cluster: it has shut down and left the cluster</extracomment>
        <translation>parti</translation>
    </message>
    <message>
        <source>leader</source>
        <extracomment>Mark of the leader of the cluster</extracomment>
        <translation>leader</translation>
    </message>
    <message>
        <source>connected here</source>
        <extracomment>Mark of the member to which this program is connected</extracomment>
        <translation>connecté ici</translation>
    </message>
    <message numerus="yes">
        <source>%Ln second(s)</source>
        <translation>
            <numerusform>%Ln seconde</numerusform>
            <numerusform>%Ln secondes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln minute(s)</source>
        <translation>
            <numerusform>%Ln minute</numerusform>
            <numerusform>%Ln minutes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln hour(s)</source>
        <translation>
            <numerusform>%Ln heure</numerusform>
            <numerusform>%Ln heures</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <translation>
            <numerusform>%Ln jour</numerusform>
            <numerusform>%Ln jours</numerusform>
        </translation>
    </message>
    <message>
        <source>lags by %1 s</source>
        <extracomment>Of a member of the cluster: it may lack changes since then; %1 is a number of seconds. Must be as short as possible.</extracomment>
        <translation>retard de %1 s</translation>
    </message>
    <message>
        <source>lag unknown</source>
        <extracomment>Of a member of the cluster: it is not known whether it has all changes. Must be as short as possible.</extracomment>
        <translation>retard inconnu</translation>
    </message>
    <message>
        <source>up to date</source>
        <extracomment>Of a member of the cluster: it has all changes. Must be as short as possible.</extracomment>
        <translation>à jour</translation>
    </message>
    <message>
        <source>voter</source>
        <extracomment>Mark of a node that counts towards the majority</extracomment>
        <translation>votant</translation>
    </message>
    <message>
        <source>outgoing voter</source>
        <extracomment>Mark of a node that counts towards the majority until the change of the voters is complete</extracomment>
        <translation>votant sortant</translation>
    </message>
    <message>
        <source>The last change of the voters is not complete. Keep the former voters running.</source>
        <translation>Le dernier changement des nœuds votants n’est pas terminé. Laissez les anciens votants en marche.</translation>
    </message>
    <message>
        <source>No voters are declared, so all nodes that have not left count towards the majority.</source>
        <translation>Aucun nœud votant n’est déclaré&#xa0;: tous les nœuds qui ne sont pas partis comptent donc pour la majorité.</translation>
    </message>
    <message>
        <source>Live voters: %L1 of %L2. A majority needs %L3.</source>
        <extracomment>%1 to %3 are numbers of nodes.</extracomment>
        <translation>Votants actifs&#xa0;: %L1 sur %L2. La majorité en exige %L3.</translation>
    </message>
    <message>
        <source>in a minority</source>
        <extracomment>State of a member of the cluster: it reaches no majority of the members</extracomment>
        <translation>en minorité</translation>
    </message>
    <message>
        <source>running, but cut off</source>
        <extracomment>State of a member of the cluster: it responds to the console, but reaches no majority of the members</extracomment>
        <translation>en marche, mais isolé</translation>
    </message>
    <message>
        <source>running, but out of reach</source>
        <extracomment>State of a member of the cluster: it responds to the console, but not to the connected node</extracomment>
        <translation>en marche, mais injoignable</translation>
    </message>
</context>
<context>
    <name>nesoi::MembersPage</name>
    <message>
        <source>Copied %1.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>%1 copié.</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nœuds</translation>
    </message>
    <message>
        <source>Cluster “%1”, as %2 sees it</source>
        <translation>Cluster «&#xa0;%1&#xa0;», vu par %2</translation>
    </message>
    <message>
        <source>Connect to this &amp;Node</source>
        <extracomment>Connects the console to the selected node of the cluster.</extracomment>
        <translation>Se connecter à ce &amp;nœud</translation>
    </message>
    <message>
        <source>Copy A&amp;ddress</source>
        <translation>Copier l’a&amp;dresse</translation>
    </message>
    <message>
        <source>&amp;Remove from Cluster…</source>
        <translation>&amp;Retirer du cluster…</translation>
    </message>
    <message>
        <source>Co&amp;mpare With This Node</source>
        <extracomment>Compares the data of the selected node with that of the node to which the console is connected.</extracomment>
        <translation>Co&amp;mparer à ce nœud</translation>
    </message>
    <message>
        <source>Only an administrator with a writable connection can hand over the vote.</source>
        <translation>Seul un administrateur disposant d’une connexion en écriture peut transférer la voix.</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote…</source>
        <translation>&amp;Transférer la voix…</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeDialog</name>
    <message>
        <source>Merge</source>
        <translation>Fusionner</translation>
    </message>
    <message>
        <source>%1 was changed elsewhere</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 a été modifié ailleurs</translation>
    </message>
    <message>
        <source>The file of %1 was changed elsewhere</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Le fichier de %1 a été modifié ailleurs</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Afficher les secrets</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>Abandonner votre saisie&#xa0;?</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeView</name>
    <message>
        <source>Take &amp;Mine</source>
        <extracomment>Resolves a conflict between the changes of two users.</extracomment>
        <translation>Garder la &amp;mienne</translation>
    </message>
    <message>
        <source>Take &amp;Theirs</source>
        <translation>Prendre l’&amp;autre</translation>
    </message>
    <message>
        <source>Take &amp;Both</source>
        <translation>Prendre les &amp;deux</translation>
    </message>
    <message>
        <source>&amp;Next Conflict</source>
        <translation>Conflit &amp;suivant</translation>
    </message>
    <message>
        <source>&amp;Previous Conflict</source>
        <translation>Conflit &amp;précédent</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>A&amp;nnuler</translation>
    </message>
    <message>
        <source>Mine: what I wrote</source>
        <extracomment>Title of the text that the user has written.</extracomment>
        <translation>La mienne&#xa0;: ce que j’ai écrit</translation>
    </message>
    <message>
        <source>Base: what both started from</source>
        <extracomment>Title of the text that two users have changed.</extracomment>
        <translation>Base&#xa0;: le point de départ commun</translation>
    </message>
    <message>
        <source>Theirs: what is stored now</source>
        <extracomment>Title of the text that another user has written meanwhile.</extracomment>
        <translation>L’autre&#xa0;: ce qui est enregistré maintenant</translation>
    </message>
    <message>
        <source>Result</source>
        <extracomment>Title of the text that combines the changes of two users.</extracomment>
        <translation>Résultat</translation>
    </message>
    <message>
        <source>Conflict %1: take mine, theirs or both, or write the result here.</source>
        <translation>Conflit %1&#xa0;: prenez la vôtre, l’autre ou les deux, ou écrivez ici ce qui doit rester.</translation>
    </message>
    <message numerus="yes">
        <source>%n conflict(s) left</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>%n conflit restant</numerusform>
            <numerusform>%n conflits restants</numerusform>
        </translation>
    </message>
    <message>
        <source>No conflict is left</source>
        <translation>Plus aucun conflit</translation>
    </message>
    <message numerus="yes">
        <source>%n other change(s) merged automatically</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>%n autre modification fusionnée automatiquement</numerusform>
            <numerusform>%n autres modifications fusionnées automatiquement</numerusform>
        </translation>
    </message>
    <message>
        <source>Conflict %1 of %2</source>
        <extracomment>The selected conflict: &quot;Conflict 2 of 5&quot;.</extracomment>
        <translation>Conflit %1 sur %2</translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <extracomment>Button: ends the merging. The user then reviews the result.</extracomment>
        <translation>C&amp;ontinuer</translation>
    </message>
</context>
<context>
    <name>nesoi::NameField</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>«&#xa0;%1&#xa0;» existe déjà. Choisissez un autre nom.</translation>
    </message>
    <message>
        <source>A name can have at most 128 characters.</source>
        <translation>Un nom compte au plus 128 caractères.</translation>
    </message>
    <message>
        <source>“%1” is a reserved name. Choose another one.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>«&#xa0;%1&#xa0;» est un nom réservé. Choisissez-en un autre.</translation>
    </message>
    <message>
        <source>A name can contain only the letters A to Z and a to z, digits, “.”, “_” and “-”, and must not be “.” or “..”.</source>
        <translation>Un nom se compose des lettres A à Z et a à z, de chiffres, de «&#xa0;.&#xa0;», «&#xa0;_&#xa0;» et «&#xa0;-&#xa0;», et n’est ni «&#xa0;.&#xa0;» ni «&#xa0;..&#xa0;».</translation>
    </message>
</context>
<context>
    <name>nesoi::OfflineNotice</name>
    <message>
        <source>Retry now</source>
        <extracomment>Button: tries to connect now, without waiting for the next attempt.</extracomment>
        <translation>Réessayer maintenant</translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n second(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Dernier état connu, vieux de %n seconde. Reconnexion…</numerusform>
            <numerusform>Dernier état connu, vieux de %n secondes. Reconnexion…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n minute(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Dernier état connu, vieux de %n minute. Reconnexion…</numerusform>
            <numerusform>Dernier état connu, vieux de %n minutes. Reconnexion…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n hour(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Dernier état connu, vieux de %n heure. Reconnexion…</numerusform>
            <numerusform>Dernier état connu, vieux de %n heures. Reconnexion…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n day(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Dernier état connu, vieux de %n jour. Reconnexion…</numerusform>
            <numerusform>Dernier état connu, vieux de %n jours. Reconnexion…</numerusform>
        </translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>Ouvrir une session…</translation>
    </message>
    <message>
        <source>This is the last known state. Sign in to continue. Your unsent changes are kept.</source>
        <translation>Ceci est le dernier état connu. Ouvrez une session pour continuer. Vos modifications non envoyées sont conservées.</translation>
    </message>
</context>
<context>
    <name>nesoi::OpenIdLogin</name>
    <message>
        <source>The provider must use HTTPS, but “%1” does not.</source>
        <translation>Le fournisseur doit utiliser HTTPS, ce qui n’est pas le cas de « %1 ».</translation>
    </message>
    <message>
        <source>Cannot read a PEM certificate from %1.</source>
        <translation>Impossible de lire un certificat PEM dans %1.</translation>
    </message>
    <message>
        <source>The provider has refused the request: %1</source>
        <translation>Le fournisseur a refusé la requête : %1</translation>
    </message>
    <message>
        <source>The response (HTTP status %1) is not that of an OpenID provider. Check the issuer.</source>
        <translation>La réponse (statut HTTP %1) n’est pas celle d’un fournisseur OpenID. Vérifiez l’émetteur.</translation>
    </message>
    <message>
        <source>The provider calls itself “%1”. If you trust it, enter that as the issuer.</source>
        <translation>Le fournisseur se présente comme « %1 ». Si vous lui faites confiance, saisissez ce nom comme émetteur.</translation>
    </message>
    <message>
        <source>The provider does not offer the device flow. Ask its administrator to enable it.</source>
        <translation>Le fournisseur ne propose pas le flux d’appareil. Demandez à son administrateur de l’activer.</translation>
    </message>
    <message>
        <source>The provider has sent no code, or no page with HTTPS on which to enter it.</source>
        <translation>Le fournisseur n’a pas envoyé de code, ou pas de page HTTPS où le saisir.</translation>
    </message>
    <message>
        <source>The code has expired. Sign in again.</source>
        <translation>Le code a expiré. Rouvrez une session.</translation>
    </message>
    <message>
        <source>The provider has sent no ID token. The scopes must include “openid”.</source>
        <translation>Le fournisseur n’a pas envoyé de jeton d’identité. Les portées doivent inclure « openid ».</translation>
    </message>
    <message>
        <source>The provider does not renew ID tokens.</source>
        <translation>Le fournisseur ne renouvelle pas les jetons d’identité.</translation>
    </message>
</context>
<context>
    <name>nesoi::OverviewPage</name>
    <message>
        <source>Overview</source>
        <extracomment>Title of the page that summarizes the state of the cluster.</extracomment>
        <translation>Vue d’ensemble</translation>
    </message>
    <message>
        <source>Cluster “%1”, through %2</source>
        <extracomment>%1 is the name of a cluster, %2 the address of the node to which the console is connected.</extracomment>
        <translation>Cluster «&#xa0;%1&#xa0;», via %2</translation>
    </message>
    <message>
        <source>Recent changes</source>
        <translation>Modifications récentes</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>%Ln application</numerusform>
            <numerusform>%Ln applications</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>%Ln service</numerusform>
            <numerusform>%Ln services</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln hôte</numerusform>
            <numerusform>%Ln hôtes</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster needs a valid token. Sign in.</source>
        <translation>Le cluster exige un jeton valide. Ouvrez une session.</translation>
    </message>
    <message>
        <source>Cannot reach any node. The console keeps trying.</source>
        <translation>Aucun nœud n’est joignable. La console continue d’essayer.</translation>
    </message>
    <message>
        <source>Problems and rollouts</source>
        <translation>Problèmes et déploiements</translation>
    </message>
    <message>
        <source>Your token cannot see whether other tokens expire.</source>
        <translation>Votre jeton ne voit pas si d’autres jetons expirent.</translation>
    </message>
    <message>
        <source>Upgrade all nodes to release 0.4.0 or later.</source>
        <translation>Mettez tous les nœuds à jour vers la version 0.4.0 ou ultérieure.</translation>
    </message>
    <message>
        <source>The warning could not be acknowledged</source>
        <translation>Impossible d’acquitter l’avertissement</translation>
    </message>
    <message>
        <source>It is not known whether the warning was acknowledged</source>
        <translation>On ne sait pas si l’avertissement a été acquitté</translation>
    </message>
    <message>
        <source>no site</source>
        <translation>sans site</translation>
    </message>
    <message>
        <source>others</source>
        <extracomment>Stands for the remaining sites of an application.</extracomment>
        <translation>autres</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>%L1 sur %Ln instance en bonne santé</numerusform>
            <numerusform>%L1 sur %Ln instances en bonne santé</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nœuds</translation>
    </message>
    <message>
        <source>Running applications</source>
        <translation>Applications en cours d’exécution</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>Santé et version en cours inconnues</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>Ce nœud est trop ancien pour lister les instances. Mettez-le à jour vers la version 0.5.0 ou ultérieure.</translation>
    </message>
    <message>
        <source>No application has instances. They appear here when you start them with “nesoi run --srv”.</source>
        <translation>Aucune application n’a d’instances. Elles apparaissent ici quand vous les démarrez avec « nesoi run --srv ».</translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>Aucune instance n’est en service</translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1, pour autant qu’on sache</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchBar</name>
    <message>
        <source>All instances</source>
        <translation>Toutes les instances</translation>
    </message>
    <message>
        <source>Show for</source>
        <extracomment>Before a list with &quot;All instances&quot;, labels and instances. It chooses whose configuration file is shown.</extracomment>
        <translation>Voir pour</translation>
    </message>
    <message>
        <source>A patch keeps only your values, not your comments, order or layout.</source>
        <translation>Un patch ne conserve que vos valeurs, pas vos commentaires, l’ordre ni la mise en forme.</translation>
    </message>
    <message>
        <source>This instance gets this file. To edit it, choose a label or all instances.</source>
        <translation>Cette instance reçoit ce fichier. Pour le modifier, choisissez une étiquette ou toutes les instances.</translation>
    </message>
    <message>
        <source>Values that you change here become the patch for “%1”.</source>
        <extracomment>%1: a label of instances, or the name of a host.</extracomment>
        <translation>Les valeurs que vous modifiez ici forment le patch pour «&#xa0;%1&#xa0;».</translation>
    </message>
    <message>
        <source>Patches override the marked lines.</source>
        <translation>Des patchs remplacent les lignes marquées.</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchEdit</name>
    <message>
        <source>The file has a syntax error.</source>
        <translation>Le fichier contient une erreur de syntaxe.</translation>
    </message>
    <message>
        <source>A patch needs a file with keys at its top level.</source>
        <translation>Un patch exige un fichier avec des clés au premier niveau.</translation>
    </message>
    <message>
        <source>A patch cannot hold this change of “%1”. It cannot set null, and changes only the first document of a file. Make the change for all instances.</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. Do not translate &quot;null&quot;.</extracomment>
        <translation>Un patch ne peut pas contenir cette modification de «&#xa0;%1&#xa0;». Il ne peut pas affecter null et ne modifie que le premier document d’un fichier. Faites la modification pour toutes les instances.</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanDialog</name>
    <message>
        <source>Undo…</source>
        <translation>Défaire…</translation>
    </message>
    <message>
        <source>Redo…</source>
        <translation>Rétablir…</translation>
    </message>
    <message numerus="yes">
        <source>Redo %Ln change(s)</source>
        <translation>
            <numerusform>Rétablir %Ln modification</numerusform>
            <numerusform>Rétablir %Ln modifications</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) redone</source>
        <translation>
            <numerusform>%Ln modification rétablie</numerusform>
            <numerusform>%Ln modifications rétablies</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) came back and were kept</source>
        <translation>
            <numerusform>%Ln hôte est revenu et a été conservé</numerusform>
            <numerusform>%Ln hôtes sont revenus et ont été conservés</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed</source>
        <translation>
            <numerusform>%Ln ressource modifiée</numerusform>
            <numerusform>%Ln ressources modifiées</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln other(s) could not be changed.</source>
        <translation>
            <numerusform>%Ln autre n’a pas pu être modifiée.</numerusform>
            <numerusform>%Ln autres n’ont pas pu être modifiées.</numerusform>
        </translation>
    </message>
    <message>
        <source>Resources</source>
        <translation>Ressources</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Titles of two texts: the stored one, and the one after a change is sent.</extracomment>
        <translation>Maintenant</translation>
    </message>
    <message>
        <source>After sending</source>
        <translation>Après l’envoi</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Motif</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>Motif, pour l’historique (facultatif)</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Progression</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>Lecture des ressources…</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Envoi…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed. The others are in the list.</source>
        <translation>
            <numerusform>%Ln ressource modifiée. Les autres sont dans la liste.</numerusform>
            <numerusform>%Ln ressources modifiées. Les autres sont dans la liste.</numerusform>
        </translation>
    </message>
    <message>
        <source>The operation failed.</source>
        <translation>L’opération a échoué.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) will be changed on %1.</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>%Ln ressource sera modifiée sur %1.</numerusform>
            <numerusform>%Ln ressources seront modifiées sur %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln cannot be changed: the list says why.</source>
        <translation>
            <numerusform>%Ln ne peut pas être modifiée : la liste indique pourquoi.</numerusform>
            <numerusform>%Ln ne peuvent pas être modifiées : la liste indique pourquoi.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln need(s) no change.</source>
        <translation>
            <numerusform>%Ln ne nécessite aucune modification.</numerusform>
            <numerusform>%Ln ne nécessitent aucune modification.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>In %Ln resource(s), changes are left out. Secrets and “for” are sent only if you choose them.</source>
        <translation>
            <numerusform>Dans %Ln ressource, des modifications sont omises. Les secrets et «&#xa0;for&#xa0;» ne sont envoyés que si vous les choisissez.</numerusform>
            <numerusform>Dans %Ln ressources, des modifications sont omises. Les secrets et «&#xa0;for&#xa0;» ne sont envoyés que si vous les choisissez.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Send</source>
        <extracomment>Button: sends the displayed changes to the node.</extracomment>
        <translation>&amp;Envoyer</translation>
    </message>
    <message>
        <source>&amp;Review Again</source>
        <extracomment>Button: reads the resources again that could not be changed, and shows the differences.</extracomment>
        <translation>&amp;Vérifier de nouveau</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Fermer</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annuler</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <extracomment>Button: stops sending changes. Resources that were not changed yet stay as they are.</extracomment>
        <translation>Arrê&amp;ter</translation>
    </message>
    <message>
        <source>The node has accepted the change with warnings</source>
        <translation>Le nœud a accepté la modification avec des avertissements</translation>
    </message>
    <message>
        <source>%1 will not be changed on %2.</source>
        <extracomment>Here and in the next texts, %1 is the path of a resource, and %2 the name of a cluster.</extracomment>
        <translation>%1 ne sera pas modifié sur %2.</translation>
    </message>
    <message>
        <source>%1 will be put back in service on %2.</source>
        <translation>%1 sera remis en service sur %2.</translation>
    </message>
    <message>
        <source>%1 will be taken out of service on %2.</source>
        <translation>%1 sera mis hors service sur %2.</translation>
    </message>
    <message>
        <source>%1 will be deleted on %2.</source>
        <translation>%1 sera supprimé sur %2.</translation>
    </message>
    <message>
        <source>%1 will be created on %2.</source>
        <translation>%1 sera créé sur %2.</translation>
    </message>
    <message>
        <source>%1 will be changed on %2.</source>
        <translation>%1 sera modifié sur %2.</translation>
    </message>
    <message>
        <source>The operation on %1 failed.</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>L’opération sur %1 a échoué.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be deleted.</source>
        <translation>
            <numerusform>%Ln d’entre elles sera supprimée.</numerusform>
            <numerusform>%Ln d’entre elles seront supprimées.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>&amp;Supprimer</translation>
    </message>
    <message>
        <source>&amp;Send and Delete</source>
        <translation>&amp;Envoyer et supprimer</translation>
    </message>
    <message>
        <source>%1 will be changed by a rollout on %2.</source>
        <translation>%1 sera modifié sur %2 par un déploiement.</translation>
    </message>
    <message>
        <source>The change takes effect at once, without a rollout or approvals. The history marks it as an emergency.</source>
        <translation>La modification prend effet immédiatement, sans déploiement ni approbations. L’historique la signale comme une urgence.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be rolled out.</source>
        <translation>
            <numerusform>%Ln d’entre elles sera déployée.</numerusform>
            <numerusform>%Ln d’entre elles seront déployées.</numerusform>
        </translation>
    </message>
    <message>
        <source>Reason (required)</source>
        <translation>Motif (obligatoire)</translation>
    </message>
    <message>
        <source>Start Rollout</source>
        <translation>Lancer le déploiement</translation>
    </message>
    <message>
        <source>A change of %1 will be proposed on %2.</source>
        <translation>Une modification de %1 sera proposée sur %2.</translation>
    </message>
    <message>
        <source>Propose</source>
        <extracomment>Button: asks other people to approve a change.</extracomment>
        <translation>Proposer</translation>
    </message>
    <message>
        <source>The rollout skips the approvals, the metric and the minimum bake time. The history marks it as an emergency.</source>
        <translation>Le déploiement ignore les approbations, la métrique et l’observation minimale. L’historique le signale comme une urgence.</translation>
    </message>
    <message>
        <source>Propose a change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Proposer une modification de %1</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanEffects</name>
    <message numerus="yes">
        <source>…and %Ln more</source>
        <extracomment>Ends a list that does not show all entries.</extracomment>
        <translation>
            <numerusform>…et %Ln autre</numerusform>
            <numerusform>…et %Ln autres</numerusform>
        </translation>
    </message>
    <message>
        <source>Your token does not have permission to read all hosts, so this review may miss instances.</source>
        <translation>Votre jeton ne permet pas de lire tous les hôtes, des instances peuvent donc manquer ici.</translation>
    </message>
    <message>
        <source>The hosts are still being read, so this review may miss instances.</source>
        <translation>La lecture des hôtes est en cours, des instances peuvent donc manquer ici.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) affected: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>%Ln instance active concernée&#xa0;: %1</numerusform>
            <numerusform>%Ln instances actives concernées&#xa0;: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) use an application that will no longer exist: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>%Ln instance active utilise une application qui n’existera plus&#xa0;: %1</numerusform>
            <numerusform>%Ln instances actives utilisent une application qui n’existera plus&#xa0;: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>No registered instance is affected. Only instances that run with --srv are registered.</source>
        <translation>Aucune instance enregistrée n’est concernée. Seules les instances lancées avec --srv sont enregistrées.</translation>
    </message>
    <message>
        <source>everything</source>
        <extracomment>In parentheses after the name of a patch: it replaces the whole configuration.</extracomment>
        <translation>tout</translation>
    </message>
    <message>
        <source>Patches for %1: %2</source>
        <extracomment>%1: names of hosts. %2: names of patches in the member “for”, each with the keys that it sets.</extracomment>
        <translation>Patchs pour %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>“for” has no effect, because it is not an object.</source>
        <translation>«&#xa0;for&#xa0;» est sans effet, car ce n’est pas un objet.</translation>
    </message>
    <message>
        <source>The patch “%1” replaces the whole configuration. Only an object can change single keys of an object.</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>Le patch «&#xa0;%1&#xa0;» remplace toute la configuration. Seul un objet peut modifier individuellement les clés d’un objet.</translation>
    </message>
    <message>
        <source>The patch “%1” adds a key “config”. Write its keys without “config” around them.</source>
        <extracomment>Do not translate “config”.</extracomment>
        <translation>Le patch «&#xa0;%1&#xa0;» ajoute une clé «&#xa0;config&#xa0;». Écrivez ses clés sans les entourer de «&#xa0;config&#xa0;».</translation>
    </message>
    <message>
        <source>No running instance has the name or the label “%1”.</source>
        <translation>Aucune instance active n’a le nom ou l’étiquette «&#xa0;%1&#xa0;».</translation>
    </message>
    <message>
        <source>The current secret of the web-hook will be lost. Undo cannot restore it.</source>
        <translation>Le secret actuel du web-hook sera perdu. L’annulation ne peut pas le rétablir.</translation>
    </message>
    <message>
        <source>“nesoi run” writes this host, so its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>«&#xa0;nesoi run&#xa0;» écrit cet hôte, son prochain heartbeat annulera donc la modification.</translation>
    </message>
    <message>
        <source>If “nesoi run” or another program writes this host, its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>Si «&#xa0;nesoi run&#xa0;» ou un autre programme écrit cet hôte, son prochain heartbeat annulera la modification.</translation>
    </message>
    <message>
        <source>This ends the rollout that is running or waiting for this application.</source>
        <translation>Cela met fin au déploiement en cours ou en attente de cette application.</translation>
    </message>
    <message>
        <source>No instance in service gets a different configuration.</source>
        <translation>Aucune instance en service ne reçoit une configuration différente.</translation>
    </message>
    <message>
        <source>The configuration changes only for: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>La configuration ne change que pour&#xa0;: %1</translation>
    </message>
    <message>
        <source>Affected, but not in service: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Concernées, mais pas en service&#xa0;: %1</translation>
    </message>
    <message>
        <source>This replaces the proposal that is waiting. Its approvals no longer count.</source>
        <translation>Cela remplace la proposition en attente. Ses approbations ne comptent plus.</translation>
    </message>
    <message>
        <source>Unhealthy instances get this change once it is stored. They cannot try it in a rollout.</source>
        <translation>Les instances défaillantes reçoivent la modification une fois enregistrée. Elles ne peuvent pas l’essayer dans un déploiement.</translation>
    </message>
    <message>
        <source>This change builds on a version that instances have refused. Unless it fixes the cause, it will fail too. The tab “Instances” leads back to the version that works.</source>
        <translation>Cette modification repose sur une version que des instances ont refusée. Si elle n’en corrige pas la cause, elle échouera aussi. L’onglet «&#xa0;Instances&#xa0;» permet de revenir à la version qui fonctionne.</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanModel</name>
    <message>
        <source>left out</source>
        <extracomment>What a plan does to a resource: nothing, because the user has not chosen it.</extracomment>
        <translation>omise</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes</source>
        <extracomment>How many of the changes of a resource the user has chosen.</extracomment>
        <translation>%L1 sur %L2 modifications</translation>
    </message>
    <message>
        <source>delete</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>supprimer</translation>
    </message>
    <message>
        <source>create</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>créer</translation>
    </message>
    <message>
        <source>change</source>
        <translation>modification</translation>
    </message>
    <message>
        <source>put back</source>
        <extracomment>What a plan does to a host: it is in service afterwards, or out of service.</extracomment>
        <translation>en service</translation>
    </message>
    <message>
        <source>take out</source>
        <translation>hors service</translation>
    </message>
    <message>
        <source>roll out</source>
        <extracomment>What a plan does to an application.</extracomment>
        <translation>déployer</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRollout</name>
    <message>
        <source>The policy “%1” allows this only in an emergency.</source>
        <translation>La politique «&#xa0;%1&#xa0;» ne l’autorise qu’en cas d’urgence.</translation>
    </message>
    <message>
        <source>A rollout changes only the configuration. Leave out the changes to %1, or send them without a rollout.</source>
        <extracomment>%1: names of fields of a JSON document.</extracomment>
        <translation>Un déploiement ne modifie que la configuration. Omettez les modifications de %1 ou envoyez-les sans déploiement.</translation>
    </message>
    <message>
        <source>No running instance can try the change. Start one, or allow an untested change.</source>
        <translation>Aucune instance active ne peut essayer la modification. Démarrez-en une ou autorisez une modification sans essai.</translation>
    </message>
    <message>
        <source>The policy “%1” requires a rollout.</source>
        <translation>La politique «&#xa0;%1&#xa0;» exige un déploiement.</translation>
    </message>
    <message numerus="yes">
        <source>The policy “%1” requires a rollout, which starts after %Ln approval(s).</source>
        <translation>
            <numerusform>La politique «&#xa0;%1&#xa0;» exige un déploiement, qui démarre après %Ln approbation.</numerusform>
            <numerusform>La politique «&#xa0;%1&#xa0;» exige un déploiement, qui démarre après %Ln approbations.</numerusform>
        </translation>
    </message>
    <message>
        <source>A rollout distributes a file, so the configuration will be stored as a JSON file.</source>
        <translation>Un déploiement transporte un fichier, la configuration sera donc enregistrée comme fichier JSON.</translation>
    </message>
    <message>
        <source>Rollout started: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>Déploiement lancé&#xa0;: %1</translation>
    </message>
    <message>
        <source>Rollout proposed, but not started yet: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>Déploiement proposé, mais pas encore lancé&#xa0;: %1</translation>
    </message>
    <message>
        <source>Your token may not bypass the policy “%1”. Ask an administrator.</source>
        <translation>Votre jeton ne peut pas contourner la politique «&#xa0;%1&#xa0;». Adressez-vous à un administrateur.</translation>
    </message>
    <message>
        <source>Another rollout of this application is running. Wait for its end, or abort it.</source>
        <translation>Un autre déploiement de cette application est en cours. Attendez sa fin ou interrompez-le.</translation>
    </message>
    <message>
        <source>The proposal of another user is waiting. It must be approved or rejected first.</source>
        <translation>La proposition d’un autre utilisateur est en attente. Elle doit d’abord être approuvée ou rejetée.</translation>
    </message>
    <message>
        <source>The policy “%1” forbids untested changes. Start an instance that can try the change.</source>
        <translation>La politique «&#xa0;%1&#xa0;» interdit les modifications sans essai. Démarrez une instance qui puisse l’essayer.</translation>
    </message>
    <message>
        <source>A restart budget applies, so the instances will take turns. To give them the change at once, tick “Emergency”.</source>
        <translation>Un budget de redémarrages s’applique, les instances passeront donc à tour de rôle. Pour leur donner la modification immédiatement, cochez «&#xa0;Urgence&#xa0;».</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRun</name>
    <message>
        <source>This connection is read-only.</source>
        <translation>Cette connexion est en lecture seule.</translation>
    </message>
    <message>
        <source>Your token has no write permission on this resource.</source>
        <translation>Votre jeton n’a pas l’autorisation d’écrire sur cette ressource.</translation>
    </message>
    <message>
        <source>Another user has just changed this resource.</source>
        <translation>Quelqu’un vient de modifier cette ressource.</translation>
    </message>
    <message>
        <source>It is not known whether this resource was changed. Review it again.</source>
        <translation>On ne sait pas si cette ressource a été modifiée&#xa0;: vérifiez-la de nouveau.</translation>
    </message>
    <message>
        <source>The web-hook loses its secret, because nodes never show it. Enter it again afterwards.</source>
        <translation>Le web-hook perd son secret, car les nœuds ne l’affichent jamais. Saisissez-le de nouveau ensuite.</translation>
    </message>
    <message>
        <source>Its earlier content is no longer known.</source>
        <translation>Son contenu antérieur n’est plus connu.</translation>
    </message>
    <message>
        <source>Line %L1: %2</source>
        <extracomment>%1: the number of a line. %2: a warning about it.</extracomment>
        <translation>Ligne %L1&#xa0;: %2</translation>
    </message>
    <message>
        <source>The response with the secret was lost. Rotate the token to get a new one.</source>
        <translation>La réponse contenant le secret a été perdue. Renouvelez le jeton pour en obtenir un nouveau.</translation>
    </message>
    <message>
        <source>The resource has changed since your first attempt, and may already contain your change. Check the difference, so that you do not make the change twice.</source>
        <translation>La ressource a changé depuis votre première tentative et contient peut-être déjà votre modification. Vérifiez la différence pour ne pas l’appliquer deux fois.</translation>
    </message>
</context>
<context>
    <name>nesoi::Planners</name>
    <message>
        <source>The token gets a new secret, which is shown only once.</source>
        <translation>Le jeton reçoit un nouveau secret, qui n’est affiché qu’une fois.</translation>
    </message>
    <message>
        <source>If the web-hook had a secret, it is restored without the secret. Enter the secret again afterwards.</source>
        <translation>Si le web-hook avait un secret, il revient sans celui-ci. Saisissez-le de nouveau ensuite.</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>Cette ressource a été modifiée entre-temps.</translation>
    </message>
    <message>
        <source>Its earlier content is not known.</source>
        <translation>Son contenu antérieur n’est pas connu.</translation>
    </message>
    <message>
        <source>Delete the application %1?</source>
        <translation>Supprimer l’application %1&#xa0;?</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln application(s)?</source>
        <translation>
            <numerusform>Supprimer %Ln application&#xa0;?</numerusform>
            <numerusform>Supprimer %Ln applications&#xa0;?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the host %1 of %2?</source>
        <extracomment>%1: name of a host, %2: name of a service.</extracomment>
        <translation>Supprimer l’hôte %1 de %2&#xa0;?</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln host(s)?</source>
        <translation>
            <numerusform>Supprimer %Ln hôte&#xa0;?</numerusform>
            <numerusform>Supprimer %Ln hôtes&#xa0;?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the token %1?</source>
        <translation>Supprimer le jeton %1 ?</translation>
    </message>
    <message>
        <source>Delete the schema of %1?</source>
        <translation>Supprimer le schéma de %1&#xa0;?</translation>
    </message>
    <message>
        <source>Remove the web-hook %1?</source>
        <translation>Retirer le web-hook %1&#xa0;?</translation>
    </message>
    <message numerus="yes">
        <source>Remove %Ln web-hook(s)?</source>
        <translation>
            <numerusform>Supprimer %Ln web-hook&#xa0;?</numerusform>
            <numerusform>Supprimer %Ln web-hooks&#xa0;?</numerusform>
        </translation>
    </message>
    <message>
        <source>The service %1 has no other hosts, so it will disappear as well.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>Le service %1 n’a pas d’autre hôte et disparaîtra donc aussi.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) have no other hosts, so they will disappear as well.</source>
        <translation>
            <numerusform>%Ln service n’a pas d’autres hôtes et disparaît donc aussi.</numerusform>
            <numerusform>%Ln services n’ont pas d’autres hôtes et disparaissent donc aussi.</numerusform>
        </translation>
    </message>
    <message>
        <source>Hosts that come back before they are deleted are kept.</source>
        <translation>Les hôtes qui reviennent avant leur suppression sont conservés.</translation>
    </message>
    <message>
        <source>Clients no longer find it. If it is still running, it may register itself again.</source>
        <translation>Les clients ne le trouveront plus. S’il fonctionne encore, il pourra s’inscrire de nouveau.</translation>
    </message>
    <message>
        <source>Clients no longer find them. Those that are still running may register themselves again.</source>
        <translation>Les clients ne trouveront plus ces hôtes. Ceux qui fonctionnent encore pourront s’inscrire de nouveau.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) stay, and are notified of the deletion.</source>
        <translation>
            <numerusform>%Ln web-hook reste et est averti de la suppression.</numerusform>
            <numerusform>%Ln web-hooks restent et sont avertis de la suppression.</numerusform>
        </translation>
    </message>
    <message>
        <source>Its users lose access at once. A new token with the same name gets a different secret.</source>
        <translation>Quiconque l’utilise perd l’accès immédiatement. Un nouveau jeton de ce nom aura un autre secret.</translation>
    </message>
    <message>
        <source>Its receiver will no longer be notified.</source>
        <translation>Son destinataire ne sera plus averti.</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>Elle a été supprimée.</translation>
    </message>
    <message>
        <source>This web-hook has a secret, which nodes never show. Create the new web-hook yourself, and enter the secret there.</source>
        <translation>Ce web-hook a un secret, que les nœuds ne montrent pas&#xa0;: créez le nouveau avec son secret.</translation>
    </message>
    <message>
        <source>The resource was changed after it was copied, so both the original and the copy exist.</source>
        <translation>La ressource a été modifiée après sa copie, les deux existent donc maintenant.</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 existe déjà.</translation>
    </message>
    <message numerus="yes">
        <source>Undo %Ln change(s)</source>
        <translation>
            <numerusform>Défaire %Ln modification</numerusform>
            <numerusform>Défaire %Ln modifications</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) undone</source>
        <translation>
            <numerusform>%Ln modification annulée</numerusform>
            <numerusform>%Ln modifications annulées</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Restaurer %1</translation>
    </message>
    <message>
        <source>%1 was restored</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 a été restauré</translation>
    </message>
    <message>
        <source>Save %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Enregistrer %1</translation>
    </message>
    <message>
        <source>%1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 a été enregistré</translation>
    </message>
    <message>
        <source>%1 was deleted</source>
        <extracomment>%1: name of a resource.</extracomment>
        <translation>%1 a été supprimé</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) deleted</source>
        <extracomment>Number of applications, hosts or web-hooks.</extracomment>
        <translation>
            <numerusform>%Ln élément supprimé</numerusform>
            <numerusform>%Ln éléments supprimés</numerusform>
        </translation>
    </message>
    <message>
        <source>The host has come back, so it is kept.</source>
        <translation>Il est de retour et est conservé.</translation>
    </message>
    <message>
        <source>Rename %1 to %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>Renommer %1 en %2</translation>
    </message>
    <message>
        <source>&amp;Rename</source>
        <extracomment>Button: changes the name of the resource.</extracomment>
        <translation>&amp;Renommer</translation>
    </message>
    <message>
        <source>Web-hooks, token rules and the history stay with the old name.</source>
        <translation>Les web-hooks, les règles des jetons et l’historique restent liés à l’ancien nom.</translation>
    </message>
    <message>
        <source>%1 is now called %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>%1 s’appelle maintenant %2</translation>
    </message>
    <message numerus="yes">
        <source>Take %Ln host(s) out of service</source>
        <translation>
            <numerusform>Mettre %Ln hôte hors service</numerusform>
            <numerusform>Mettre %Ln hôtes hors service</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Put %Ln host(s) back in service</source>
        <translation>
            <numerusform>Remettre %Ln hôte en service</numerusform>
            <numerusform>Remettre %Ln hôtes en service</numerusform>
        </translation>
    </message>
    <message>
        <source>Clients do not find a host that is out of service, even if it sends heartbeats or restarts.</source>
        <translation>Les clients ne trouvent plus un tel hôte, même s’il envoie des heartbeats ou redémarre.</translation>
    </message>
    <message>
        <source>&amp;Take Out of Service</source>
        <translation>Mettre &amp;hors service</translation>
    </message>
    <message>
        <source>&amp;Put Back in Service</source>
        <translation>&amp;Remettre en service</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) taken out of service</source>
        <translation>
            <numerusform>%Ln hôte mis hors service</numerusform>
            <numerusform>%Ln hôtes mis hors service</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) put back in service</source>
        <translation>
            <numerusform>%Ln hôte remis en service</numerusform>
            <numerusform>%Ln hôtes remis en service</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the policy %1?</source>
        <translation>Supprimer la politique %1 ?</translation>
    </message>
    <message>
        <source>This also undoes later changes. Clear the boxes of those that should stay.</source>
        <translation>Cela annule aussi des modifications ultérieures. Décochez celles qui doivent rester.</translation>
    </message>
    <message>
        <source>A floor holds this host, so clients still use it.</source>
        <translation>Un plancher retient cet hôte. Les clients l’utilisent donc encore.</translation>
    </message>
    <message>
        <source>This returns to the last version that worked, and undoes all later changes.</source>
        <translation>Cela rétablit la dernière version qui fonctionnait et annule toutes les modifications ultérieures.</translation>
    </message>
    <message>
        <source>This change does not fit the stored version. Edit that version instead.</source>
        <translation>Cette modification ne s’applique pas à la version enregistrée. Modifiez plutôt cette version.</translation>
    </message>
    <message>
        <source>A later change has also changed %1. Undo that change first.</source>
        <translation>Une modification ultérieure a aussi modifié %1. Annulez-la d’abord.</translation>
    </message>
    <message>
        <source>Apply the change of %1 again</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Réappliquer la modification de %1</translation>
    </message>
    <message>
        <source>Another change has also changed %1. Use “Merge…” on the page “Changes”.</source>
        <translation>Une autre modification a aussi modifié %1. Utilisez «&#xa0;Fusionner…&#xa0;» sur la page «&#xa0;Modifications&#xa0;».</translation>
    </message>
</context>
<context>
    <name>nesoi::PoliciesPage</name>
    <message>
        <source>Policies</source>
        <translation>Politiques</translation>
    </message>
    <message>
        <source>&amp;New Policy…</source>
        <translation>&amp;Nouvelle politique…</translation>
    </message>
    <message>
        <source>Name</source>
        <extracomment>Titles of columns: the name of a policy, the paths that it covers, and its main rule.</extracomment>
        <translation>Nom</translation>
    </message>
    <message>
        <source>There are no policies yet</source>
        <translation>Il n’y a pas encore de politique</translation>
    </message>
    <message>
        <source>If several policies cover an application or a service, only the most specific one applies.</source>
        <translation>Si plusieurs politiques couvrent une application ou un service, seule la plus précise s’applique.</translation>
    </message>
    <message>
        <source>Covers</source>
        <translation>Couvre</translation>
    </message>
    <message>
        <source>Requires</source>
        <translation>Exige</translation>
    </message>
    <message>
        <source>A policy protects applications: each change needs a rollout, and perhaps approvals. For services, it sets a floor and a restart budget.</source>
        <translation>Une politique protège des applications&#xa0;: chaque modification exige un déploiement, voire des approbations. Pour les services, elle fixe un plancher et un budget de redémarrages.</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyForm</name>
    <message>
        <source>A number of instances, or a percentage such as 25%.</source>
        <translation>Un nombre d’instances, ou un pourcentage tel que 25%.</translation>
    </message>
    <message>
        <source>Approvals that a change needs</source>
        <translation>Approbations requises pour une modification</translation>
    </message>
    <message>
        <source>Who may approve</source>
        <translation>Qui peut approuver</translation>
    </message>
    <message>
        <source>Tokens or people, such as “oncall, sso/alice”. By default, each writer of the application may approve.</source>
        <translation>Des jetons ou des personnes, comme « oncall, sso/alice ». Par défaut, quiconque peut modifier l’application peut approuver.</translation>
    </message>
    <message>
        <source>Who may write in an emergency, besides administrators</source>
        <translation>Qui peut écrire en urgence, outre les administrateurs</translation>
    </message>
    <message>
        <source>Shortest bake time in seconds</source>
        <translation>Observation minimale en secondes</translation>
    </message>
    <message>
        <source>Largest first step</source>
        <translation>Taille maximale de la première étape</translation>
    </message>
    <message>
        <source>Limit for unavailable instances</source>
        <translation>Limite d’instances indisponibles</translation>
    </message>
    <message>
        <source>Limit for tolerated failures</source>
        <translation>Limite d’échecs tolérés</translation>
    </message>
    <message>
        <source>PromQL query of a metric</source>
        <translation>Requête PromQL d’une métrique</translation>
    </message>
    <message>
        <source>Highest good value of the metric</source>
        <translation>Valeur maximale acceptable de la métrique</translation>
    </message>
    <message>
        <source>Name of the metric</source>
        <translation>Nom de la métrique</translation>
    </message>
    <message>
        <source>Applications or services</source>
        <translation>Applications ou services</translation>
    </message>
    <message>
        <source>A path such as /app/shop, or a prefix such as /app/prod-* or /srv/prod-*. The policy inherits nothing from a wider one.</source>
        <translation>Un chemin comme /app/shop, ou un préfixe comme /app/prod-* ou /srv/prod-*. La politique n’hérite pas d’une politique plus large.</translation>
    </message>
    <message>
        <source>Floor</source>
        <translation>Plancher</translation>
    </message>
    <message>
        <source>A percentage such as 50%. If fewer hosts of a service are alive, discovery keeps listing those that have expired.</source>
        <translation>Un pourcentage comme 50%. Si moins d’hôtes d’un service sont actifs, la découverte continue de lister ceux qui ont expiré.</translation>
    </message>
    <message>
        <source>They may also start urgent rollouts, which need no approval.</source>
        <translation>Ils peuvent aussi lancer des déploiements urgents, sans approbation.</translation>
    </message>
    <message>
        <source>Revert a version that most instances refuse</source>
        <translation>Annuler une version refusée par la plupart des instances</translation>
    </message>
    <message>
        <source>Forbid changes that no instance can try</source>
        <translation>Interdire les modifications qu’aucune instance ne peut essayer</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>Vagues</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>Les étiquettes des sites dans l’ordre du déploiement, comme «&#xa0;eu,us&#xa0;» ou «&#xa0;pilot,shop-*&#xa0;».</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>Sites après chaque vague</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>Nombres ou pourcentages croissants, comme «&#xa0;1,10%,100%&#xa0;». Par défaut, chaque site est une vague.</translation>
    </message>
    <message>
        <source>Apply the Production Preset</source>
        <translation>Appliquer le préréglage de production</translation>
    </message>
    <message>
        <source>Raises weaker rules. Use it once for your applications, and in a second policy for their services.</source>
        <translation>Renforce les règles plus faibles. Utilisez-le pour vos applications, puis dans une seconde politique pour leurs services.</translation>
    </message>
    <message>
        <source>Restart budget</source>
        <translation>Budget de redémarrages</translation>
    </message>
    <message>
        <source>How many instances of a service may restart or reload for a new version at once: a number, or a percentage such as 25%. The others wait for their turn.</source>
        <translation>Combien d’instances d’un service peuvent redémarrer ou recharger en même temps pour une nouvelle version&#xa0;: un nombre, ou un pourcentage comme 25%. Les autres attendent leur tour.</translation>
    </message>
    <message>
        <source>Services that count for rollouts and reverts</source>
        <translation>Services qui comptent pour les déploiements et les annulations</translation>
    </message>
    <message>
        <source>Paths or prefixes, such as “/srv/shop, /srv/prod-*”. Other services get a change at its promotion.</source>
        <translation>Des chemins ou des préfixes, comme «&#xa0;/srv/shop, /srv/prod-*&#xa0;». Les autres services reçoivent une modification lors de sa promotion.</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyLock</name>
    <message>
        <source>Protected</source>
        <extracomment>Beside the name of an application that a policy covers.</extracomment>
        <translation>Protégée</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyTexts</name>
    <message>
        <source>Each change needs a rollout.</source>
        <translation>Chaque modification exige un déploiement.</translation>
    </message>
    <message numerus="yes">
        <source>Each change needs %Ln approval(s).</source>
        <translation>
            <numerusform>Chaque modification exige %Ln approbation.</numerusform>
            <numerusform>Chaque modification exige %Ln approbations.</numerusform>
        </translation>
    </message>
    <message>
        <source>Only %1 may approve.</source>
        <extracomment>%1: names of tokens or people.</extracomment>
        <translation>L’approbation est réservée à %1.</translation>
    </message>
    <message>
        <source>The bake time is at least %L1 s.</source>
        <translation>L’observation dure au moins %L1 s.</translation>
    </message>
    <message>
        <source>The first step is limited to %1.</source>
        <extracomment>Here and in the next two texts, %1 is a number of instances or a percentage.</extracomment>
        <translation>La première étape est limitée à %1.</translation>
    </message>
    <message>
        <source>Unavailable instances are limited to %1.</source>
        <translation>Les instances indisponibles sont limitées à %1.</translation>
    </message>
    <message>
        <source>Tolerated failures are limited to %1.</source>
        <translation>Les échecs tolérés sont limités à %1.</translation>
    </message>
    <message>
        <source>Rollouts have the waves %1.</source>
        <extracomment>%1: labels of sites, such as &quot;eu,us&quot;.</extracomment>
        <translation>Les déploiements suivent les vagues %1.</translation>
    </message>
    <message>
        <source>The metric “%1” must not exceed %2.</source>
        <translation>La métrique «&#xa0;%1&#xa0;» ne doit pas dépasser %2.</translation>
    </message>
    <message>
        <source>Untested changes are forbidden.</source>
        <translation>Les modifications sans essai sont interdites.</translation>
    </message>
    <message>
        <source>A version that most instances refuse is reverted.</source>
        <translation>Une version refusée par la plupart des instances est annulée.</translation>
    </message>
    <message>
        <source>The floor is %1 percent.</source>
        <extracomment>The floor is the share of a service&apos;s hosts that discovery keeps listing, even if they have expired.</extracomment>
        <translation>Le plancher est de %1 pour cent.</translation>
    </message>
    <message>
        <source>Only administrators may bypass the policy.</source>
        <translation>Seuls les administrateurs peuvent contourner la politique.</translation>
    </message>
    <message>
        <source>Only administrators and %1 may bypass the policy.</source>
        <translation>Seuls les administrateurs et %1 peuvent contourner la politique.</translation>
    </message>
    <message>
        <source>The policy “%1” protects this application.</source>
        <translation>La politique «&#xa0;%1&#xa0;» protège cette application.</translation>
    </message>
    <message>
        <source>%1% floor</source>
        <extracomment>Here and in the next two texts: what a policy requires, in very few words.</extracomment>
        <translation>Plancher de %1 %</translation>
    </message>
    <message numerus="yes">
        <source>%Ln approval(s)</source>
        <translation>
            <numerusform>%Ln approbation</numerusform>
            <numerusform>%Ln approbations</numerusform>
        </translation>
    </message>
    <message>
        <source>Rollouts</source>
        <translation>Déploiements</translation>
    </message>
    <message>
        <source>The other policies have not been read, so it is not known whether protection is lost.</source>
        <translation>Les autres politiques n’ont pas été lues. On ne sait donc pas si une protection est perdue.</translation>
    </message>
    <message>
        <source>%1 loses these rules of the policy “%2”: %3</source>
        <extracomment>%1: a path such as /app/prod-*. %3: sentences such as &quot;Each change needs 2 approvals.&quot;</extracomment>
        <translation>%1 perd ces règles de la politique «&#xa0;%2&#xa0;»&#xa0;: %3</translation>
    </message>
    <message>
        <source>%1 may no longer change %2 in an emergency.</source>
        <extracomment>%1: names of tokens or people. %2: a path such as /app/prod-*.</extracomment>
        <translation>Le droit de modifier %2 en urgence est retiré à %1.</translation>
    </message>
    <message>
        <source>The restart budget is %1.</source>
        <extracomment>%1: a number of instances or a percentage.</extracomment>
        <translation>Le budget de redémarrages est de %1.</translation>
    </message>
    <message>
        <source>Budget %1</source>
        <extracomment>What a policy requires, in very few words. The restart budget is a number of instances or a percentage.</extracomment>
        <translation>Budget %1</translation>
    </message>
    <message>
        <source>%1% floor, budget %2</source>
        <translation>Plancher %1 %, budget %2</translation>
    </message>
    <message>
        <source>Only the instances in %1 count for rollouts and reverts.</source>
        <extracomment>%1: paths of services, such as /srv/prod-*.</extracomment>
        <translation>Seules les instances de %1 comptent pour les déploiements et les annulations.</translation>
    </message>
</context>
<context>
    <name>nesoi::ProposalReview</name>
    <message>
        <source>Steps: %1 of the instances. Bake time: %2.</source>
        <extracomment>%1: such as &quot;1 → 25% → 100%&quot;; %2: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>Étapes&#xa0;: %1 des instances. Observation&#xa0;: %2.</translation>
    </message>
    <message>
        <source>An instance has %1 to become healthy.</source>
        <extracomment>%1: a duration, such as &quot;60 s&quot;.</extracomment>
        <translation>Une instance a %1 pour devenir saine.</translation>
    </message>
    <message>
        <source>The sites take these steps in waves: %1.</source>
        <extracomment>%1: names of sites, such as &quot;eu → us&quot;.</extracomment>
        <translation>Les sites suivent ces étapes par vagues&#xa0;: %1.</translation>
    </message>
    <message>
        <source>The waves reach %1 of the sites.</source>
        <extracomment>%1: such as &quot;1 → 10% → 100%&quot;.</extracomment>
        <translation>Les vagues atteignent %1 des sites.</translation>
    </message>
    <message>
        <source>This metric must not exceed %L1: %2</source>
        <extracomment>%1: a number; %2: a query for Prometheus.</extracomment>
        <translation>Cette métrique ne doit pas dépasser %L1&#xa0;: %2</translation>
    </message>
    <message>
        <source>Instances that have refused this version try it again.</source>
        <translation>Les instances qui ont refusé cette version la réessaient.</translation>
    </message>
    <message>
        <source>The first step changes all instances with the label %1, instead of one canary.</source>
        <translation>La première étape modifie toutes les instances d’étiquette %1, au lieu d’un seul canari.</translation>
    </message>
    <message>
        <source>All instances get the change in one step, without a canary.</source>
        <translation>Toutes les instances reçoivent la modification en une étape, sans canari.</translation>
    </message>
    <message>
        <source>The first step changes %1 of the instances, instead of one canary.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>La première étape modifie %1 des instances, au lieu d’un seul canari.</translation>
    </message>
    <message>
        <source>There is no bake time, so a failure that takes a moment is not rolled back.</source>
        <translation>Sans observation, un échec un peu tardif ne déclenche aucun retour arrière.</translation>
    </message>
    <message>
        <source>Each step is watched for only %1.</source>
        <extracomment>%1: a duration, such as &quot;5 s&quot;.</extracomment>
        <translation>Chaque étape n’est observée que pendant %1.</translation>
    </message>
    <message>
        <source>In each service, %1 of the instances may be unavailable at the same time.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>Dans chaque service, %1 des instances peuvent être indisponibles en même temps.</translation>
    </message>
    <message>
        <source>After the first step, %1 of the instances may fail without a rollback.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>Après la première étape, %1 des instances peuvent échouer sans retour arrière.</translation>
    </message>
    <message>
        <source>The rollout may leave out %1 of the sites if they cannot be reached.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>Le déploiement peut ignorer %1 des sites s’ils sont injoignables.</translation>
    </message>
    <message>
        <source>If no instance can try the change, it is stored untested, like a direct write.</source>
        <translation>Si aucune instance ne peut l’essayer, la modification est enregistrée sans essai, comme une écriture directe.</translation>
    </message>
    <message>
        <source>Urgent rollout: it skips the approvals, the metric and the minimum bake time of the policy.</source>
        <translation>Déploiement urgent&#xa0;: il ignore les approbations, la métrique et l’observation minimale de la politique.</translation>
    </message>
    <message>
        <source>You cannot approve on a read-only connection.</source>
        <translation>Vous ne pouvez pas approuver avec une connexion en lecture seule.</translation>
    </message>
    <message>
        <source>Another person must approve your change.</source>
        <translation>Une autre personne doit approuver votre modification.</translation>
    </message>
    <message>
        <source>You have approved this change.</source>
        <translation>Vous avez approuvé cette modification.</translation>
    </message>
    <message>
        <source>Sign in to approve this change.</source>
        <translation>Identifiez-vous pour approuver cette modification.</translation>
    </message>
    <message>
        <source>You are not an approver. Ask one of these: %1</source>
        <extracomment>%1: names of tokens or persons.</extracomment>
        <translation>Vous n’êtes pas approbateur. Adressez-vous à&#xa0;: %1</translation>
    </message>
    <message>
        <source>To approve, you need write permission on the application.</source>
        <translation>Pour approuver, il faut l’autorisation d’écriture sur l’application.</translation>
    </message>
    <message>
        <source>These instances may pass without loading the file: %1.</source>
        <translation>Ces instances peuvent réussir sans charger le fichier&#xa0;: %1.</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>Ces sites n’ont aucune instance active&#xa0;: %1.</translation>
    </message>
    <message>
        <source>These services get the change untested: %1.</source>
        <translation>Ces services reçoivent la modification sans test&#xa0;: %1.</translation>
    </message>
    <message>
        <source>No instance can try these patches: %1.</source>
        <translation>Aucune instance ne peut essayer ces patchs&#xa0;: %1.</translation>
    </message>
    <message>
        <source>No instance can try the change now, so it fails if it is approved. Wait until one is back.</source>
        <translation>Aucune instance ne peut essayer la modification pour le moment, elle échouera donc si elle est approuvée. Attendez le retour d’une instance.</translation>
    </message>
    <message>
        <source>No instance could try the change when it was proposed.</source>
        <translation>Aucune instance ne pouvait essayer la modification lorsqu’elle a été proposée.</translation>
    </message>
    <message>
        <source>A restart of these instances interrupts their services: %1.</source>
        <translation>Un redémarrage de ces instances interrompt leurs services&#xa0;: %1.</translation>
    </message>
    <message>
        <source>These instances are out of service, and get the change without trying it: %1.</source>
        <translation>Ces instances sont hors service et reçoivent la modification sans l’essayer&#xa0;: %1.</translation>
    </message>
    <message>
        <source>The change pins values that %1 has stored for these secrets: %2.</source>
        <translation>La modification épingle des valeurs que %1 a enregistrées pour ces secrets&#xa0;: %2.</translation>
    </message>
</context>
<context>
    <name>nesoi::ProviderPane</name>
    <message>
        <source>Issuer</source>
        <extracomment>The URL of an OpenID provider.</extracomment>
        <translation>Émetteur</translation>
    </message>
    <message>
        <source>Client ID</source>
        <translation>ID client</translation>
    </message>
    <message>
        <source>Scopes</source>
        <translation>Portées</translation>
    </message>
    <message>
        <source>CA file</source>
        <translation>Fichier de l’AC</translation>
    </message>
    <message>
        <source>only for a private CA</source>
        <translation>seulement pour une AC privée</translation>
    </message>
    <message>
        <source>Open this page in your browser, and confirm the code.</source>
        <translation>Ouvrez cette page dans votre navigateur et confirmez le code.</translation>
    </message>
    <message>
        <source>Open Page</source>
        <translation>Ouvrir la page</translation>
    </message>
    <message>
        <source>only if the provider needs one</source>
        <translation>seulement si le fournisseur l’exige</translation>
    </message>
    <message>
        <source>Client secret</source>
        <translation>Secret client</translation>
    </message>
    <message>
        <source>Token name</source>
        <translation>Nom du jeton</translation>
    </message>
    <message>
        <source>only to choose among several tokens</source>
        <translation>seulement pour choisir entre plusieurs jetons</translation>
    </message>
</context>
<context>
    <name>nesoi::RemoveNodeDialog</name>
    <message>
        <source>Remove the node %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Retirer le nœud %1&#xa0;?</translation>
    </message>
    <message>
        <source>Never remove a node that is still running behind a network partition, or both sides will have a majority.</source>
        <translation>Ne retirez jamais un nœud qui tourne encore derrière une partition réseau, sinon les deux côtés auront une majorité.</translation>
    </message>
    <message>
        <source>The node will no longer count towards the majority, unless it returns.</source>
        <translation>Le nœud ne comptera plus pour la majorité, sauf s’il revient.</translation>
    </message>
    <message>
        <source>You are connected to a node that is cut off, so the nodes that seem dead may be running.</source>
        <translation>Vous êtes connecté à un nœud isolé. Les nœuds qui semblent morts tournent peut-être encore.</translation>
    </message>
    <message>
        <source>&amp;Remove Node</source>
        <translation>&amp;Retirer le nœud</translation>
    </message>
    <message>
        <source>The node %1 was removed.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Le nœud %1 a été retiré.</translation>
    </message>
    <message>
        <source>You cannot remove the node, because this connection is read-only.</source>
        <translation>Vous ne pouvez pas retirer le nœud, car cette connexion est en lecture seule.</translation>
    </message>
    <message>
        <source>Only an administrator can remove the node.</source>
        <translation>Seul un administrateur peut retirer le nœud.</translation>
    </message>
    <message>
        <source>To remove the node, connect to a node of release 0.2.0 or later.</source>
        <translation>Pour retirer le nœud, connectez-vous à un nœud de version 0.2.0 ou ultérieure.</translation>
    </message>
</context>
<context>
    <name>nesoi::RenameDialog</name>
    <message>
        <source>Rename %1</source>
        <extracomment>%1: name of an application, a host or a web-hook.</extracomment>
        <translation>Renommer %1</translation>
    </message>
    <message>
        <source>&amp;New name</source>
        <translation>&amp;Nouveau nom</translation>
    </message>
    <message>
        <source>&amp;Review…</source>
        <extracomment>Button: shows what the new name changes, before anything is sent.</extracomment>
        <translation>&amp;Vérifier…</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestDialog</name>
    <message>
        <source>Reason</source>
        <translation>Motif</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>Motif, pour l’historique (facultatif)</translation>
    </message>
    <message>
        <source>The request may have succeeded. It is safe to repeat it.</source>
        <translation>La requête a peut-être abouti. Vous pouvez la répéter sans risque.</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestQueue</name>
    <message>
        <source>The response of the node is incomplete.</source>
        <translation>La réponse du nœud est incomplète.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceBrowser</name>
    <message>
        <source>Select a single one to see its content.</source>
        <translation>Sélectionnez un seul élément pour voir son contenu.</translation>
    </message>
    <message>
        <source>Dupl&amp;icate…</source>
        <translation>&amp;Dupliquer…</translation>
    </message>
    <message>
        <source>R&amp;ename…</source>
        <translation>Reno&amp;mmer…</translation>
    </message>
    <message>
        <source>De&amp;lete…</source>
        <translation>&amp;Supprimer…</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>&amp;Importer…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xporter…</translation>
    </message>
    <message>
        <source>&amp;Filter the List</source>
        <extracomment>Moves the focus to the field that filters the list.</extracomment>
        <translation>&amp;Filtrer la liste</translation>
    </message>
    <message>
        <source>&amp;Switch Between List and Text</source>
        <extracomment>Moves the focus between the list and the text beside or below it.</extracomment>
        <translation>Basculer entre la &amp;liste et le texte</translation>
    </message>
    <message>
        <source>Cop&amp;y to Another Cluster…</source>
        <extracomment>Copies a resource, after the user has chosen the cluster and seen the difference.</extracomment>
        <translation>Copier &amp;vers un autre cluster…</translation>
    </message>
    <message>
        <source>Compare These Applications</source>
        <translation>Comparer ces applications</translation>
    </message>
    <message>
        <source>Compare With Another Application…</source>
        <translation>Comparer à une autre application…</translation>
    </message>
    <message>
        <source>An export leaves out the web-hooks for a prefix. Only a backup keeps them.</source>
        <translation>Un export omet les web-hooks d’un préfixe. Seule une sauvegarde les conserve.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceCommands</name>
    <message>
        <source>Application</source>
        <translation>Application</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Service</translation>
    </message>
    <message>
        <source>Host of %1</source>
        <extracomment>%1 is the name of a service.</extracomment>
        <translation>Hôte de %1</translation>
    </message>
    <message>
        <source>Web-hook of %1</source>
        <extracomment>%1 is the name of an application or a service.</extracomment>
        <translation>Web-hook de %1</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nœud</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceEditor</name>
    <message>
        <source>The path was copied.</source>
        <translation>Le chemin a été copié.</translation>
    </message>
    <message>
        <source>The command that reads it was copied.</source>
        <translation>La commande de lecture a été copiée.</translation>
    </message>
    <message>
        <source>The command that writes it was copied.</source>
        <translation>La commande d’écriture a été copiée.</translation>
    </message>
    <message>
        <source>JSON of %1</source>
        <translation>JSON de %1</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Réessayer</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 n’existe pas</translation>
    </message>
    <message>
        <source>It may have been deleted.</source>
        <translation>La ressource a peut-être été supprimée.</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Impossible de lire %1</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>While a resource is being read. %1: its path.</extracomment>
        <translation>Lecture de %1…</translation>
    </message>
    <message>
        <source>Saving…</source>
        <extracomment>Beside the name of a resource: its changes are being sent to the node.</extracomment>
        <translation>Enregistrement…</translation>
    </message>
    <message>
        <source>Edited</source>
        <extracomment>Beside the name of a resource: it has unsaved changes.</extracomment>
        <translation>Modifiée</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <extracomment>Shows the changes to a resource before they are sent.</extracomment>
        <translation>&amp;Enregistrer…</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <translation>A&amp;bandonner les modifications</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges the user&apos;s own changes with those that another user made meanwhile.</extracomment>
        <translation>Fusionn&amp;er…</translation>
    </message>
    <message>
        <source>Show What &amp;Changed Elsewhere</source>
        <translation>Afficher ce qui a changé &amp;ailleurs</translation>
    </message>
    <message>
        <source>Copy Pat&amp;h</source>
        <translation>Copier le c&amp;hemin</translation>
    </message>
    <message>
        <source>Copy as curl (&amp;GET)</source>
        <extracomment>curl is a program; GET is an HTTP method.</extracomment>
        <translation>Copier comme curl (&amp;GET)</translation>
    </message>
    <message>
        <source>Copy as curl (PUT)</source>
        <extracomment>curl is a program; PUT is an HTTP method.</extracomment>
        <translation>Copier comme curl (&amp;PUT)</translation>
    </message>
    <message>
        <source>&amp;Read Again</source>
        <translation>Re&amp;charger</translation>
    </message>
    <message>
        <source>Save…</source>
        <extracomment>Button: shows the changes to a resource before they are sent.</extracomment>
        <translation>Enregistrer…</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent (%1)</source>
        <translation>Affiche les différences avant tout envoi (%1)</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Abandonner</translation>
    </message>
    <message>
        <source>Reverts to the version stored on the node. You can undo this.</source>
        <translation>Revient à ce qui est sur le nœud&#xa0;; peut être annulé</translation>
    </message>
    <message>
        <source>More</source>
        <extracomment>Button: opens a menu with more actions.</extracomment>
        <translation>Plus</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <extracomment>Shows all versions of a resource.</extracomment>
        <translation>&amp;Historique</translation>
    </message>
    <message>
        <source>Schema</source>
        <extracomment>Tab: the JSON Schema of an application.</extracomment>
        <translation>Schéma</translation>
    </message>
    <message>
        <source>Propose…</source>
        <extracomment>Button: shows a change, and then asks other people to approve it.</extracomment>
        <translation>Proposer…</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceForm</name>
    <message>
        <source>The form cannot show this text, because it is not valid JSON. Correct the text first.</source>
        <translation>Le formulaire ne peut pas afficher ce texte, car ce n’est pas du JSON valide. Corrigez d’abord le texte.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceHeader</name>
    <message>
        <source>Updated %1</source>
        <extracomment>When a resource was last written. %1: such as &quot;3 minutes ago&quot;.</extracomment>
        <translation>Mise à jour %1</translation>
    </message>
    <message>
        <source>Changed by %1</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>Modifié par %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceList</name>
    <message>
        <source>%1 of %2</source>
        <comment>Counts of resources: those that match, all</comment>
        <translation>%1 sur %2</translation>
    </message>
    <message>
        <source>Nothing matches “%1”</source>
        <extracomment>%1: the text in the filter field.</extracomment>
        <translation>Rien ne correspond à «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Non connecté</translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>Tout afficher</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>Cette connexion est en lecture seule</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>Accès refusé</translation>
    </message>
    <message>
        <source>None that you have permission to read</source>
        <translation>Rien que vous puissiez lire</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceOperations</name>
    <message>
        <source>Duplicate Application</source>
        <translation>Dupliquer l’application</translation>
    </message>
    <message>
        <source>New Application</source>
        <translation>Nouvelle application</translation>
    </message>
    <message>
        <source>Duplicate Host</source>
        <translation>Dupliquer l’hôte</translation>
    </message>
    <message>
        <source>New Host</source>
        <translation>Nouvel hôte</translation>
    </message>
    <message>
        <source>Duplicate Web-hook</source>
        <translation>Dupliquer le web-hook</translation>
    </message>
    <message>
        <source>New Web-hook</source>
        <translation>Nouveau web-hook</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Nom</translation>
    </message>
    <message>
        <source>%1 was created</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 a été créé</translation>
    </message>
    <message>
        <source>New Service</source>
        <translation>Nouveau service</translation>
    </message>
    <message>
        <source>Name of the &amp;service</source>
        <translation>Nom du &amp;service</translation>
    </message>
    <message>
        <source>Its first &amp;host</source>
        <extracomment>Label of a field, in a dialog that also asks for the name of the service.</extracomment>
        <translation>Son premier &amp;hôte</translation>
    </message>
    <message>
        <source>New Token</source>
        <translation>Nouveau jeton</translation>
    </message>
    <message>
        <source>Your unsent changes are deleted as well. Undo cannot restore them.</source>
        <translation>Vos modifications non envoyées sont aussi supprimées. L’annulation ne peut pas les restaurer.</translation>
    </message>
    <message>
        <source>New Policy</source>
        <translation>Nouvelle politique</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceWriter</name>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the token is yours, rotate it to get a secret.</source>
        <extracomment>%1: path of a token.</extracomment>
        <translation>%1 existe, peut-être parce que cette requête est arrivée deux fois. Si ce jeton est le vôtre, renouvelez-le pour obtenir un secret.</translation>
    </message>
    <message>
        <source>The same change is already in the history, followed by another one. Check the history before you send it again.</source>
        <translation>La même modification figure déjà dans l’historique, suivie d’une autre. Consultez l’historique avant de la renvoyer.</translation>
    </message>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the web-hook is yours, open it and enter its secret again.</source>
        <extracomment>%1: path of a web-hook.</extracomment>
        <translation>%1 existe, peut-être parce que cette requête est arrivée deux fois. Si ce web-hook est le vôtre, ouvrez-le et saisissez de nouveau son secret.</translation>
    </message>
</context>
<context>
    <name>nesoi::RightsNotice</name>
    <message>
        <source>Your token has permission to read only some applications.</source>
        <translation>Votre jeton ne permet de lire que certaines applications.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read applications.</source>
        <translation>Votre jeton ne permet pas de lire les applications.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some services.</source>
        <translation>Votre jeton ne permet de lire que certains services.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read services.</source>
        <translation>Votre jeton ne permet pas de lire les services.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some web-hooks.</source>
        <translation>Votre jeton ne permet de lire que certains web-hooks.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read web-hooks.</source>
        <translation>Votre jeton ne permet pas de lire les web-hooks.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some resources.</source>
        <translation>Votre jeton ne permet de lire que certaines ressources.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read any resource.</source>
        <translation>Votre jeton ne permet de lire aucune ressource.</translation>
    </message>
    <message>
        <source>Your token has permission to read only a part of %1.</source>
        <extracomment>%1 is a path such as /srv/shop.</extracomment>
        <translation>Votre jeton ne permet de lire qu’une partie de %1.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read %1.</source>
        <translation>Votre jeton ne permet pas de lire %1.</translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>Ouvrir une session…</translation>
    </message>
    <message>
        <source>Use Another Token…</source>
        <translation>Utiliser un autre jeton…</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutFields</name>
    <message>
        <source>Steps</source>
        <translation>Étapes</translation>
    </message>
    <message>
        <source>How many instances have the change after each step, as increasing counts or percentages.</source>
        <translation>Combien d’instances ont la modification après chaque étape&#xa0;: nombres ou pourcentages croissants.</translation>
    </message>
    <message>
        <source>Canary label</source>
        <translation>Étiquette canari</translation>
    </message>
    <message>
        <source>The instances with this label get the change first.</source>
        <translation>Les instances portant cette étiquette reçoivent la modification en premier.</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>Vagues</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>Les étiquettes des sites dans l’ordre du déploiement, comme «&#xa0;eu,us&#xa0;» ou «&#xa0;pilot,shop-*&#xa0;».</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>Sites après chaque vague</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>Nombres ou pourcentages croissants, comme «&#xa0;1,10%,100%&#xa0;». Par défaut, chaque site est une vague.</translation>
    </message>
    <message>
        <source>Bake time in seconds</source>
        <extracomment>How long the instances of a rollout&apos;s step must stay healthy.</extracomment>
        <translation>Observation en secondes</translation>
    </message>
    <message>
        <source>How long the instances of a step must stay healthy.</source>
        <translation>Durée pendant laquelle les instances d’une étape doivent rester en bonne santé.</translation>
    </message>
    <message>
        <source>Timeout in seconds</source>
        <translation>Délai en secondes</translation>
    </message>
    <message>
        <source>How long an instance may take to become healthy with the change.</source>
        <translation>Temps dont dispose une instance pour être en bonne santé avec la modification.</translation>
    </message>
    <message>
        <source>any</source>
        <extracomment>In a list of labels of instances: the rollout begins with no special label.</extracomment>
        <translation>indifférente</translation>
    </message>
    <message>
        <source>automatic</source>
        <extracomment>In the empty field for a timeout: the cluster chooses it.</extracomment>
        <translation>automatique</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>In the empty field for the waves of a rollout.</extracomment>
        <translation>aucune</translation>
    </message>
    <message>
        <source>The policy requires a bake time of at least %L1 s.</source>
        <translation>La politique exige une observation d’au moins %L1 s.</translation>
    </message>
    <message>
        <source>Correct the field “%1”. %2</source>
        <extracomment>%1: title of a field. %2: a sentence that explains it.</extracomment>
        <translation>Corrigez le champ «&#xa0;%1&#xa0;». %2</translation>
    </message>
    <message>
        <source>Add Wave</source>
        <extracomment>Button: opens a list of labels. The chosen one becomes the next wave of a rollout.</extracomment>
        <translation>Ajouter une vague</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>%1: title of a field. %2: its value.</extracomment>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>No running instance is known in these waves: %1</source>
        <extracomment>%1: one or more labels.</extracomment>
        <translation>Aucune instance en marche n’est connue dans ces vagues&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutMetrics</name>
    <message>
        <source>not measured yet</source>
        <translation>pas encore mesurée</translation>
    </message>
    <message>
        <source>latest value %L1</source>
        <translation>dernière valeur %L1</translation>
    </message>
    <message>
        <source>no value (%1)</source>
        <extracomment>Of a metric. %1: English text that says why.</extracomment>
        <translation>aucune valeur (%1)</translation>
    </message>
    <message>
        <source>worst value %L1</source>
        <translation>pire valeur %L1</translation>
    </message>
    <message>
        <source>lower limit %L1</source>
        <translation>limite inférieure %L1</translation>
    </message>
    <message>
        <source>upper limit %L1</source>
        <translation>limite supérieure %L1</translation>
    </message>
    <message>
        <source>below the limit</source>
        <translation>en dessous de la limite</translation>
    </message>
    <message>
        <source>above the limit</source>
        <translation>au-dessus de la limite</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutPlans</name>
    <message>
        <source>Promote the rollout of %1</source>
        <translation>Promouvoir le déploiement de %1</translation>
    </message>
    <message>
        <source>Promote</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>Promouvoir</translation>
    </message>
    <message>
        <source>All instances get the change at once. It will no longer be rolled back if one of them fails.</source>
        <translation>Toutes les instances reçoivent la modification en même temps. Il n’y aura plus de retour arrière si l’une d’elles échoue.</translation>
    </message>
    <message>
        <source>Abort the rollout of %1</source>
        <translation>Interrompre le déploiement de %1</translation>
    </message>
    <message>
        <source>Abort Rollout</source>
        <translation>Interrompre le déploiement</translation>
    </message>
    <message>
        <source>Only the instances that are trying the change are rolled back. The application stays as it is.</source>
        <translation>Seules les instances qui essaient la modification font un retour arrière. L’application reste telle quelle.</translation>
    </message>
    <message>
        <source>Healthy instances are rolled back in batches, so that the service stays available.</source>
        <translation>Les instances saines font leur retour arrière par lots, afin que le service reste disponible.</translation>
    </message>
    <message>
        <source>Approve the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Approuver la modification de %1</translation>
    </message>
    <message>
        <source>Reject the change of %1</source>
        <translation>Rejeter la modification de %1</translation>
    </message>
    <message>
        <source>Approve</source>
        <translation>Approuver</translation>
    </message>
    <message>
        <source>Reject</source>
        <translation>Rejeter</translation>
    </message>
    <message>
        <source>The rollout starts as soon as the change has all its approvals.</source>
        <translation>Le déploiement démarre dès que la modification a toutes ses approbations.</translation>
    </message>
    <message>
        <source>The proposal ends, and its author sees your reason.</source>
        <translation>La proposition prend fin, et son auteur voit votre motif.</translation>
    </message>
    <message>
        <source>Hurry the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Accélérer la modification de %1</translation>
    </message>
    <message>
        <source>Give It to All Now</source>
        <translation>Appliquer à toutes maintenant</translation>
    </message>
    <message>
        <source>All instances get the stored version at once, so the service may be interrupted. This is an emergency write.</source>
        <translation>Toutes les instances reçoivent la version enregistrée en même temps, ce qui peut interrompre le service. Il s’agit d’une écriture d’urgence.</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>Cette ressource a été modifiée entre-temps.</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutStepBars</name>
    <message numerus="yes">
        <source>Step %L1: %Ln instance(s)</source>
        <translation>
            <numerusform>Étape %L1&#xa0;: %Ln instance</numerusform>
            <numerusform>Étape %L1&#xa0;: %Ln instances</numerusform>
        </translation>
    </message>
    <message>
        <source>The progress of this step is not known, because not all of its hosts were read.</source>
        <translation>La progression de cette étape est inconnue, car ses hôtes n’ont pas tous été lus.</translation>
    </message>
    <message>
        <source>Instances that are healthy with the change: %L1 of %L2.</source>
        <translation>Instances en bonne santé avec la modification&#xa0;: %L1 sur %L2.</translation>
    </message>
    <message>
        <source>Waiting for the leader to confirm the step.</source>
        <translation>En attente de la confirmation de l’étape par le leader.</translation>
    </message>
    <message>
        <source>Bake time left: about %1.</source>
        <extracomment>%1: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>Durée d’observation restante&#xa0;: environ %1.</translation>
    </message>
    <message>
        <source>%1 (lost)</source>
        <extracomment>%1: name of a site, such as a data centre, that cannot be reached.</extracomment>
        <translation>%1 (perdu)</translation>
    </message>
    <message>
        <source>no site</source>
        <extracomment>Caption of the step of a rollout whose instances belong to no site, such as a data centre.</extracomment>
        <translation>sans site</translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln instance(s)</source>
        <extracomment>Caption of a step of a rollout. %1: names of sites.</extracomment>
        <translation>
            <numerusform>%1&#xa0;: %Ln instance</numerusform>
            <numerusform>%1&#xa0;: %Ln instances</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutView</name>
    <message>
        <source>Skipped because not alive: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Ignorés car non vivants&#xa0;: %1</translation>
    </message>
    <message>
        <source>Skipped because nesoi is too old: %1</source>
        <translation>Ignorés car nesoi est trop ancien&#xa0;: %1</translation>
    </message>
    <message>
        <source>Skipped because it does not reload: %1</source>
        <translation>Ignorés car ils ne rechargent pas&#xa0;: %1</translation>
    </message>
    <message>
        <source>Skipped: %1</source>
        <translation>Ignorés&#xa0;: %1</translation>
    </message>
    <message>
        <source>%1 has failed. %2</source>
        <extracomment>%1: name of a host; %2: a sentence about it, such as &quot;Its check fails since the change.&quot;</extracomment>
        <translation>%1 a échoué. %2</translation>
    </message>
    <message>
        <source>The rollout has not changed the application.</source>
        <translation>Le déploiement n’a pas modifié l’application.</translation>
    </message>
    <message>
        <source>Rollout in step %1 of %2</source>
        <translation>Déploiement à l’étape %1 sur %2</translation>
    </message>
    <message>
        <source>Being promoted</source>
        <extracomment>State of a rollout: its change is about to be stored for all instances.</extracomment>
        <translation>Promotion en cours</translation>
    </message>
    <message>
        <source>Promoted</source>
        <extracomment>State of a rollout: its change was stored for all instances.</extracomment>
        <translation>Promu</translation>
    </message>
    <message>
        <source>The change was stored.</source>
        <translation>La modification a été enregistrée.</translation>
    </message>
    <message>
        <source>Rolled back in step %1 of %2</source>
        <extracomment>State of a rollout: an instance has failed, so the change was withdrawn.</extracomment>
        <translation>Retour arrière à l’étape %1 sur %2</translation>
    </message>
    <message>
        <source>Aborted in step %1 of %2</source>
        <translation>Interrompu à l’étape %1 sur %2</translation>
    </message>
    <message>
        <source>Superseded in step %1 of %2</source>
        <translation>Remplacé à l’étape %1 sur %2</translation>
    </message>
    <message>
        <source>Another change to the application has ended the rollout.</source>
        <translation>Une autre modification de l’application a mis fin au déploiement.</translation>
    </message>
    <message>
        <source>This node is too old for rollouts and schemas</source>
        <translation>Ce nœud est trop ancien pour les déploiements et les schémas</translation>
    </message>
    <message>
        <source>Upgrade all nodes to use them.</source>
        <translation>Mettez à niveau tous les nœuds pour les utiliser.</translation>
    </message>
    <message>
        <source>The rollout cannot be read</source>
        <translation>Impossible de lire le déploiement</translation>
    </message>
    <message>
        <source>Your token does not have permission to read it.</source>
        <translation>Votre jeton ne permet pas de le lire.</translation>
    </message>
    <message>
        <source>Started by %1, %2.</source>
        <extracomment>About a rollout. %1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>Lancé par %1, %2.</translation>
    </message>
    <message>
        <source>Roll Out…</source>
        <extracomment>Gives the edited configuration to the instances, step by step.</extracomment>
        <translation>Déployer…</translation>
    </message>
    <message>
        <source>Gives your edits to a few instances first, if no other rollout is running</source>
        <translation>Applique d’abord vos modifications à quelques instances, si aucun autre déploiement n’est en cours</translation>
    </message>
    <message>
        <source>Promote…</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>Promouvoir…</translation>
    </message>
    <message>
        <source>Abort…</source>
        <translation>Interrompre…</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>Défaire…</translation>
    </message>
    <message>
        <source>Edit This Change</source>
        <translation>Éditer cette modification</translation>
    </message>
    <message>
        <source>Some instances are trying another configuration. Saving a change ends the rollout.</source>
        <translation>Certaines instances essaient une autre configuration. Enregistrer une modification met fin au déploiement.</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Afficher</translation>
    </message>
    <message>
        <source>Save or discard your edits first.</source>
        <translation>Enregistrez ou abandonnez d’abord vos modifications.</translation>
    </message>
    <message>
        <source>This rollout has ended.</source>
        <translation>Ce déploiement est terminé.</translation>
    </message>
    <message>
        <source>Skipped because out of service: %1</source>
        <translation>Ignorés car hors service&#xa0;: %1</translation>
    </message>
    <message>
        <source>Skipped because stopped: %1</source>
        <translation>Ignorés car arrêtés&#xa0;: %1</translation>
    </message>
    <message>
        <source>Not rolled back yet: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Retour arrière en attente&#xa0;: %1</translation>
    </message>
    <message>
        <source>Failed, but tolerated: %1</source>
        <extracomment>%1: names of hosts. The rollout has continued in spite of their failure.</extracomment>
        <translation>En échec, mais tolérés&#xa0;: %1</translation>
    </message>
    <message>
        <source>Cannot show that the file was loaded: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Sans preuve que le fichier a été chargé&#xa0;: %1</translation>
    </message>
    <message>
        <source>Not in batches because nesoi is too old: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Hors lots car nesoi est trop ancien&#xa0;: %1</translation>
    </message>
    <message>
        <source>A node is too old for batches, so all instances of a step change at once.</source>
        <translation>Un nœud est trop ancien pour les lots, donc toutes les instances d’une étape changent en même temps.</translation>
    </message>
    <message>
        <source>Skipped because its token may not read the application: %1</source>
        <translation>Ignorés car leur jeton ne peut pas lire l’application&#xa0;: %1</translation>
    </message>
    <message>
        <source>Another change has superseded the proposal</source>
        <translation>Une autre modification a remplacé la proposition</translation>
    </message>
    <message>
        <source>The rollout could not start</source>
        <translation>Le déploiement n’a pas pu démarrer</translation>
    </message>
    <message>
        <source>Rejected by %1</source>
        <translation>Rejeté par %1</translation>
    </message>
    <message>
        <source>Stored untested, because no instance could try the change</source>
        <translation>Enregistré sans essai, car aucune instance ne pouvait essayer la modification</translation>
    </message>
    <message>
        <source>Waiting for the leader to start the rollout</source>
        <translation>En attente du lancement du déploiement par le leader</translation>
    </message>
    <message>
        <source>Waiting for approval (%L1 of %L2)</source>
        <extracomment>%1: how many approvals a change has; %2: how many it needs.</extracomment>
        <translation>En attente d’approbation (%L1 sur %L2)</translation>
    </message>
    <message>
        <source>Approved by %1.</source>
        <translation>Approuvé par %1.</translation>
    </message>
    <message>
        <source>Proposed by %1, %2.</source>
        <extracomment>%1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>Proposé par %1, %2.</translation>
    </message>
    <message>
        <source>Approve…</source>
        <translation>Approuver…</translation>
    </message>
    <message>
        <source>Reject…</source>
        <translation>Rejeter…</translation>
    </message>
    <message>
        <source>Skipped because the site cannot be reached: %1</source>
        <translation>Ignorés, car le site est injoignable&#xa0;: %1</translation>
    </message>
    <message>
        <source>The site %1 could not be reached in time. Check its connection, and roll out again.</source>
        <extracomment>%1: name of a site, such as a data centre.</extracomment>
        <translation>Le site %1 n’a pas pu être joint à temps. Vérifiez sa connexion, puis redéployez.</translation>
    </message>
    <message>
        <source>Lost sites: %1</source>
        <extracomment>%1: names of sites, such as data centres, that cannot be reached.</extracomment>
        <translation>Sites perdus&#xa0;: %1</translation>
    </message>
    <message>
        <source>Skipped because the policy does not name its service: %1</source>
        <translation>Ignorés car la politique ne nomme pas leur service&#xa0;: %1</translation>
    </message>
    <message>
        <source>Reason for the change: %1</source>
        <translation>Motif de la modification&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutWatch</name>
    <message>
        <source>Showing this rollout requires a newer release of the console.</source>
        <translation>Il nécessite une console plus récente.</translation>
    </message>
</context>
<context>
    <name>nesoi::RunningDiff</name>
    <message>
        <source>Before</source>
        <translation>Avant</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Maintenant</translation>
    </message>
    <message>
        <source>With the rollout</source>
        <translation>Avec le déploiement</translation>
    </message>
    <message>
        <source>Works (%1)</source>
        <extracomment>Titles of two versions of a configuration. %1: the name of the version, such as 3f9c2ab.</extracomment>
        <translation>Fonctionne (%1)</translation>
    </message>
    <message>
        <source>Running (%1)</source>
        <translation>En cours (%1)</translation>
    </message>
    <message>
        <source>Stored (%1)</source>
        <translation>Enregistrée (%1)</translation>
    </message>
</context>
<context>
    <name>nesoi::SaveWatch</name>
    <message>
        <source>Your change of %1 was saved only on a node that is cut off or down</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Votre modification de %1 n’a été enregistrée que sur un nœud isolé ou en panne</translation>
    </message>
    <message>
        <source>Your change of %1 was overwritten by a write that had not seen it</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Votre modification de %1 a été écrasée par une écriture qui n’en avait pas connaissance</translation>
    </message>
    <message>
        <source>The console has kept your edit.</source>
        <translation>La console a conservé votre modification.</translation>
    </message>
    <message>
        <source>Apply Again…</source>
        <extracomment>Button: reviews a change again that has not reached the cluster.</extracomment>
        <translation>Réappliquer…</translation>
    </message>
</context>
<context>
    <name>nesoi::SearchPage</name>
    <message>
        <source>&amp;Stop</source>
        <extracomment>Button: stops a search.</extracomment>
        <translation>Arrê&amp;ter</translation>
    </message>
    <message>
        <source>&amp;Search</source>
        <translation>&amp;Rechercher</translation>
    </message>
    <message>
        <source>&amp;Replace…</source>
        <translation>Rem&amp;placer…</translation>
    </message>
    <message>
        <source>Searched up to %1…</source>
        <extracomment>Progress of a search. %1: path of a resource.</extracomment>
        <translation>Recherche à partir de %1…</translation>
    </message>
    <message>
        <source>There may be more results: the search stopped at %1.</source>
        <translation>Il y en a peut-être d’autres : la recherche s’est arrêtée à %1.</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Recherche…</translation>
    </message>
    <message>
        <source>The search has failed</source>
        <translation>La recherche a échoué</translation>
    </message>
    <message>
        <source>Which resources contain a text?</source>
        <translation>Quelles ressources contiennent un texte ?</translation>
    </message>
    <message>
        <source>Search for a host name, for example. You can replace the text everywhere, and undo the replacement.</source>
        <translation>Par exemple un nom d’hôte. Vous pouvez le remplacer partout, et annuler ce remplacement.</translation>
    </message>
    <message>
        <source>No resource contains “%1”</source>
        <translation>Aucune ressource ne contient « %1 »</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Recherche</translation>
    </message>
    <message>
        <source>Text in configurations, endpoints, web-hooks…</source>
        <translation>Texte dans les configurations, points d’accès, web-hooks…</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>Texte à rechercher</translation>
    </message>
    <message>
        <source>Where to search</source>
        <translation>Où chercher</translation>
    </message>
    <message>
        <source>Everywhere</source>
        <translation>Partout</translation>
    </message>
    <message>
        <source>Applications</source>
        <translation>Applications</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Services</translation>
    </message>
    <message>
        <source>Web-hooks</source>
        <translation>Web-hooks</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>Jetons</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>Respecter la &amp;casse</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Remplacer par</translation>
    </message>
    <message>
        <source>Shows all differences before anything is sent</source>
        <translation>Montre toutes les différences avant tout envoi</translation>
    </message>
    <message>
        <source>Resources that contain the text</source>
        <translation>Ressources qui contiennent le texte</translation>
    </message>
    <message>
        <source>Searc&amp;h in Contents…</source>
        <extracomment>Opens the page that searches the contents of all resources.</extracomment>
        <translation>Rechercher dans &amp;les contenus…</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>Elle a été supprimée.</translation>
    </message>
    <message>
        <source>It has been changed since the search. Search again.</source>
        <translation>Elle a été modifiée depuis la recherche. Relancez la recherche.</translation>
    </message>
    <message>
        <source>Replace “%1” with “%2”</source>
        <extracomment>%1 and %2 are texts in resources.</extracomment>
        <translation>Remplacer « %1 » par « %2 »</translation>
    </message>
    <message>
        <source>The search is not complete. Other resources may contain the text, too.</source>
        <translation>La recherche est incomplète. D’autres ressources peuvent aussi contenir le texte.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Replace %Ln hit(s)…</source>
        <translation>
            <numerusform>Rem&amp;placer %Ln occurrence…</numerusform>
            <numerusform>Rem&amp;placer %Ln occurrences…</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 in %2.</source>
        <extracomment>%1: such as &quot;3 hits&quot;. %2: such as &quot;2 resources&quot;.</extracomment>
        <translation>%1 dans %2.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln hit(s)</source>
        <translation>
            <numerusform>%Ln occurrence</numerusform>
            <numerusform>%Ln occurrences</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s)</source>
        <translation>
            <numerusform>%Ln ressource</numerusform>
            <numerusform>%Ln ressources</numerusform>
        </translation>
    </message>
    <message>
        <source>The search was stopped</source>
        <translation>La recherche a été arrêtée</translation>
    </message>
    <message>
        <source>No resource that you have permission to read contains “%1”</source>
        <translation>Rien de ce que vous pouvez lire ne contient «&#xa0;%1&#xa0;»</translation>
    </message>
    <message>
        <source>Schemas and the secrets of web-hooks and tokens are not searched.</source>
        <translation>La recherche ne porte ni sur les schémas ni sur les secrets des web-hooks et des jetons.</translation>
    </message>
    <message>
        <source>&amp;Whole word</source>
        <translation>&amp;Mot entier</translation>
    </message>
    <message>
        <source>&amp;All</source>
        <extracomment>Box above the hits of a search: all of them are to be replaced.</extracomment>
        <translation>T&amp;outes</translation>
    </message>
    <message>
        <source>Search &amp;More</source>
        <extracomment>Button: continues a search.</extracomment>
        <translation>Continu&amp;er la recherche</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Afficher les secrets</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretDetail</name>
    <message>
        <source>version destroyed or missing</source>
        <translation>version détruite ou absente</translation>
    </message>
    <message>
        <source>in a running rollout</source>
        <translation>dans un déploiement en cours</translation>
    </message>
    <message>
        <source>in a waiting proposal</source>
        <translation>dans une proposition en attente</translation>
    </message>
    <message>
        <source>latest version</source>
        <translation>dernière version</translation>
    </message>
    <message>
        <source>older version</source>
        <translation>version antérieure</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <translation>Impossible de lire %1</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valeur</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Fermer</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>&amp;Copier et fermer</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versions</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Date</translation>
    </message>
    <message>
        <source>By</source>
        <translation>Par</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Motif</translation>
    </message>
    <message>
        <source>Show Value</source>
        <translation>Afficher la valeur</translation>
    </message>
    <message>
        <source>Roll Out This Version…</source>
        <translation>Déployer cette version…</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Utilisé par</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Application</translation>
    </message>
    <message>
        <source>State</source>
        <translation>État</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>Des applications que votre jeton ne peut pas lire utilisent aussi ce secret.</translation>
    </message>
    <message>
        <source>To use this secret, write %1 in a configuration.</source>
        <translation>Pour utiliser ce secret, écrivez %1 dans une configuration.</translation>
    </message>
    <message>
        <source>its programs may still use this version</source>
        <translation>ses programmes utilisent peut-être encore cette version</translation>
    </message>
    <message>
        <source>its instances may fall back to this version</source>
        <translation>ses instances peuvent revenir à cette version</translation>
    </message>
    <message>
        <source>its instances still use this version</source>
        <translation>ses instances utilisent encore cette version</translation>
    </message>
    <message numerus="yes">
        <source>%Ln instance(s) still use this version</source>
        <translation>
            <numerusform>%Ln instance utilise encore cette version</numerusform>
            <numerusform>%Ln instances utilisent encore cette version</numerusform>
        </translation>
    </message>
    <message>
        <source>stored, but another version is still needed</source>
        <translation>enregistrée, mais une autre version est encore nécessaire</translation>
    </message>
    <message>
        <source>stored; what runs is unknown</source>
        <translation>enregistrée&#xa0;; la version en cours est inconnue</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretField</name>
    <message>
        <source>set, but hidden</source>
        <extracomment>The web-hook has a secret, but the nodes never show it.</extracomment>
        <translation>défini, mais masqué</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>non défini</translation>
    </message>
    <message>
        <source>New Secret</source>
        <extracomment>Button: creates a new secret for a web-hook.</extracomment>
        <translation>Nouveau secret</translation>
    </message>
    <message>
        <source>Remove</source>
        <extracomment>Button: removes the secret of a web-hook.</extracomment>
        <translation>Retirer</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretsPage</name>
    <message>
        <source>Secrets</source>
        <translation>Secrets</translation>
    </message>
    <message>
        <source>The console reads a value only if you ask for it.</source>
        <translation>La console ne lit une valeur que si vous le demandez.</translation>
    </message>
    <message>
        <source>The list has only the secrets on which your token has a permission.</source>
        <translation>La liste ne contient que les secrets pour lesquels votre jeton a une autorisation.</translation>
    </message>
    <message>
        <source>&amp;New Secret…</source>
        <translation>&amp;Nouveau secret…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nom</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Utilisé par</translation>
    </message>
    <message>
        <source>There are no secrets yet</source>
        <translation>Il n’y a pas encore de secret</translation>
    </message>
    <message>
        <source>A secret keeps a password encrypted, and out of configurations and their history.</source>
        <translation>Un secret conserve un mot de passe chiffré, hors des configurations et de leur historique.</translation>
    </message>
    <message>
        <source>Reload Secrets</source>
        <translation>Recharger les secrets</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>Renouveler…</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Nom</translation>
    </message>
    <message>
        <source>New Secret</source>
        <translation>Nouveau secret</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>Enregistrer</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>Des applications que votre jeton ne peut pas lire utilisent aussi ce secret.</translation>
    </message>
    <message>
        <source>Another change of %1 is being rolled out, or waits for approvals.</source>
        <translation>Une autre modification de %1 est en cours de déploiement ou attend des approbations.</translation>
    </message>
    <message>
        <source>Your token has no write permission on %1.</source>
        <translation>Votre jeton n’a pas l’autorisation d’écrire sur %1.</translation>
    </message>
    <message>
        <source>No application uses this secret.</source>
        <translation>Aucune application n’utilise ce secret.</translation>
    </message>
    <message>
        <source>The value becomes a new version. Keep the old value valid until all rollouts have ended.</source>
        <translation>La valeur devient une nouvelle version. L’ancienne doit rester valide jusqu’à la fin de tous les déploiements.</translation>
    </message>
    <message>
        <source>You can store a new version now, and roll it out later.</source>
        <translation>Vous pouvez enregistrer une nouvelle version maintenant et la déployer plus tard.</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>Renouveler %1</translation>
    </message>
    <message>
        <source>Store and Roll Out…</source>
        <translation>Enregistrer et déployer…</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored</source>
        <translation>La version %1 de %2 a été enregistrée</translation>
    </message>
    <message>
        <source>Roll out version %1 of the secret %2</source>
        <translation>Déployer la version %1 du secret %2</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored just before yours</source>
        <extracomment>%1: a version. %2: path of a secret.</extracomment>
        <translation>La version %1 de %2 a été enregistrée juste avant la vôtre</translation>
    </message>
    <message>
        <source>Your request may have arrived twice. If so, both versions have the same value, and you need only the later one.</source>
        <translation>Votre requête est peut-être arrivée deux fois. Dans ce cas, les deux versions ont la même valeur, et seule la plus récente est nécessaire.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceEffects</name>
    <message>
        <source>Hosts that stay in service in %1: %2</source>
        <extracomment>%1: name of a service. %2: names of hosts.</extracomment>
        <translation>Hôtes qui restent en service dans %1 : %2</translation>
    </message>
    <message>
        <source>%1 will have no host left that clients can use.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 n’aura plus aucun hôte utilisable par les clients.</translation>
    </message>
    <message>
        <source>%1 may have no host left. The console does not know all of its hosts.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 n’aura peut-être plus d’hôte. La console ne connaît pas tous ses hôtes.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceHeader</name>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln hôte</numerusform>
            <numerusform>%Ln hôtes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) alive</source>
        <extracomment>About a service. %1: how many of its hosts are alive; %n: how many hosts it has.</extracomment>
        <translation>
            <numerusform>%1 sur %Ln hôte vivant</numerusform>
            <numerusform>%1 sur %Ln hôtes vivants</numerusform>
        </translation>
    </message>
    <message>
        <source>no master</source>
        <extracomment>About a service: none of its hosts claims to be the master.</extracomment>
        <translation>aucun maître</translation>
    </message>
    <message>
        <source>master: %1</source>
        <extracomment>About a service. %1: the host that clients trust as the master.</extracomment>
        <translation>maître&#xa0;: %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired</source>
        <extracomment>Number of a service&apos;s hosts that were not refreshed within their lifetime (TTL).</extracomment>
        <translation>
            <numerusform>%Ln expiré</numerusform>
            <numerusform>%Ln expirés</numerusform>
        </translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>Hôtes expirés</translation>
    </message>
    <message>
        <source>They missed their heartbeats. Clients find only those that a floor holds.</source>
        <translation>Leurs signaux de vie ont cessé. Les clients ne trouvent que ceux qu’un plancher retient.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceList</name>
    <message>
        <source>Services</source>
        <translation>Services</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Filtrer par nom</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>Nouveau service…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>%Ln service</numerusform>
            <numerusform>%Ln services</numerusform>
        </translation>
    </message>
    <message>
        <source>No services yet</source>
        <translation>Pas encore de services</translation>
    </message>
    <message>
        <source>A service appears as soon as a host registers for it, or you create its first host.</source>
        <translation>Un service existe dès qu’un hôte s’y inscrit ou que vous créez son premier hôte.</translation>
    </message>
    <message>
        <source>The filter searches only service names. A name must contain all the words.</source>
        <translation>La recherche ne porte que sur les noms des services&#xa0;; chacun doit contenir tous les mots.</translation>
    </message>
    <message>
        <source>Reading services…</source>
        <translation>Lecture des services…</translation>
    </message>
    <message>
        <source>Services appear as soon as a node can be reached.</source>
        <translation>Les services s’affichent dès qu’un nœud répond.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceModel</name>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the name of a service.</extracomment>
        <translation>Service</translation>
    </message>
    <message>
        <source>Hosts</source>
        <extracomment>Title of a column: how many hosts a service has.</extracomment>
        <translation>Hôtes</translation>
    </message>
    <message>
        <source>Alive</source>
        <extracomment>Title of a column: how many of a service&apos;s hosts are alive.</extracomment>
        <translation>Vivants</translation>
    </message>
    <message>
        <source>Master</source>
        <extracomment>Title of a column: the host that is the master of a service.</extracomment>
        <translation>Maître</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when a host of the service was last changed.</extracomment>
        <translation>Mise à jour</translation>
    </message>
    <message numerus="yes">
        <source>%Ln out of service</source>
        <comment>hosts</comment>
        <translation>
            <numerusform>%Ln hors service</numerusform>
            <numerusform>%Ln hors service</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceProblems</name>
    <message>
        <source>Show the Change</source>
        <translation>Voir la modification</translation>
    </message>
    <message>
        <source>Unhealthy instance</source>
        <extracomment>Titles of columns: an instance, since when its health check has been failing, and why.</extracomment>
        <translation>Instance défaillante</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Depuis</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Cause</translation>
    </message>
    <message>
        <source>Unhealthy instances</source>
        <translation>Instances défaillantes</translation>
    </message>
</context>
<context>
    <name>nesoi::ServicesPage</name>
    <message>
        <source>Hosts</source>
        <translation>Hôtes</translation>
    </message>
    <message>
        <source>&amp;New Host…</source>
        <translation>&amp;Nouvel hôte…</translation>
    </message>
    <message>
        <source>Show the Service&apos;s &amp;Web-hooks</source>
        <extracomment>The web-hooks that watch a host&apos;s service.</extracomment>
        <translation>Afficher les &amp;web-hooks du service</translation>
    </message>
    <message>
        <source>No host selected</source>
        <translation>Aucun hôte sélectionné</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>Choisissez-en un dans la liste pour le voir et le modifier.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) selected</source>
        <translation>
            <numerusform>%Ln hôte sélectionné</numerusform>
            <numerusform>%Ln hôtes sélectionnés</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) selected</source>
        <translation>
            <numerusform>%Ln service sélectionné</numerusform>
            <numerusform>%Ln services sélectionnés</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a single one to see its hosts.</source>
        <translation>Sélectionnez-en un seul pour voir ses hôtes.</translation>
    </message>
    <message>
        <source>No service selected</source>
        <translation>Aucun service sélectionné</translation>
    </message>
    <message>
        <source>Choose one in the list to see its hosts.</source>
        <translation>Choisissez-en un dans la liste pour voir ses hôtes.</translation>
    </message>
    <message>
        <source>New &amp;Service…</source>
        <translation>Nouveau &amp;service…</translation>
    </message>
    <message>
        <source>Export Ser&amp;vices…</source>
        <translation>Exporter les ser&amp;vices…</translation>
    </message>
    <message>
        <source>Delete Servi&amp;ce…</source>
        <translation>Supprimer &amp;le service…</translation>
    </message>
    <message>
        <source>Open in &amp;Browser</source>
        <extracomment>Opens the web address of a host.</extracomment>
        <translation>&amp;Ouvrir dans le navigateur</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Services</translation>
    </message>
    <message>
        <source>E&amp;xpired Hosts (%1)</source>
        <extracomment>Shows the expired hosts of all services. %1: their number.</extracomment>
        <translation>Hôtes e&amp;xpirés (%1)</translation>
    </message>
    <message>
        <source>Delete All E&amp;xpired Hosts…</source>
        <translation>Supprimer tous les hôtes e&amp;xpirés…</translation>
    </message>
    <message>
        <source>Take Out of Service…</source>
        <extracomment>Hides the selected hosts from clients, for example to repair them.</extracomment>
        <translation>Mettre hors service…</translation>
    </message>
    <message>
        <source>Put Back in Service…</source>
        <translation>Remettre en service…</translation>
    </message>
    <message>
        <source>Show Form</source>
        <translation>Voir le formulaire</translation>
    </message>
    <message>
        <source>Hide Form</source>
        <translation>Masquer le formulaire</translation>
    </message>
    <message>
        <source>An instance of “nesoi run” has registered this host, and reverts your edits.</source>
        <translation>Une instance de «&#xa0;nesoi run&#xa0;» a enregistré cet hôte et annule vos modifications.</translation>
    </message>
</context>
<context>
    <name>nesoi::ShortcutsDialog</name>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>Raccourcis clavier</translation>
    </message>
    <message>
        <source>Close</source>
        <extracomment>Button: closes a window that only shows information.</extracomment>
        <translation>Fermer</translation>
    </message>
</context>
<context>
    <name>nesoi::Sidebar</name>
    <message>
        <source>Pages</source>
        <translation>Pages</translation>
    </message>
    <message>
        <source>Find…  %1</source>
        <extracomment>Button that opens the command palette; %1 is a shortcut such as Ctrl+K.</extracomment>
        <translation>Chercher…  %1</translation>
    </message>
    <message>
        <source>Find anything by a few letters of its name</source>
        <extracomment>Tool tip of the button that opens the command palette.</extracomment>
        <translation>Trouver n’importe quoi avec quelques lettres de son nom</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Chercher</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <extracomment>Tool tip: %1 is a page&apos;s name, %2 a shortcut.</extracomment>
        <translation>%1 (%2)</translation>
    </message>
    <message>
        <source>Token: %1</source>
        <extracomment>%1 is the name of the token that the console uses.</extracomment>
        <translation>Jeton&#xa0;: %1</translation>
    </message>
    <message>
        <source>Token not checked</source>
        <translation>Jeton non vérifié</translation>
    </message>
    <message>
        <source>Not signed in</source>
        <translation>Aucune session</translation>
    </message>
    <message>
        <source>Anonymous</source>
        <extracomment>The console uses no token.</extracomment>
        <translation>Anonyme</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything.</source>
        <translation>Quiconque peut joindre un nœud peut tout lire et tout modifier.</translation>
    </message>
    <message>
        <source>No token needed</source>
        <extracomment>The cluster needs no tokens.</extracomment>
        <translation>Aucun jeton requis</translation>
    </message>
    <message>
        <source>When you sign in, you can also choose: %1</source>
        <extracomment>%1 is a list of names.</extracomment>
        <translation>À l’ouverture de session, vous pouvez aussi choisir&#xa0;: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::SidebarButton</name>
    <message>
        <source>%1, %2, needs attention</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1, %2, demande votre attention</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln change(s) waiting for approval</source>
        <extracomment>%1 is the name of a page.</extracomment>
        <translation>
            <numerusform>%1, %Ln modification à approuver</numerusform>
            <numerusform>%1, %Ln modifications à approuver</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2, critical</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1, %2, critique</translation>
    </message>
</context>
<context>
    <name>nesoi::SignInDialog</name>
    <message>
        <source>&amp;Remember the token on this computer</source>
        <translation>&amp;Mémoriser le jeton sur cet ordinateur</translation>
    </message>
    <message>
        <source>Sign In to %1</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>Ouvrir une session sur %1</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more. Enter another one.</source>
        <translation>Le cluster n’accepte plus votre jeton. Saisissez-en un autre.</translation>
    </message>
    <message>
        <source>Enter a token. The cluster’s administrator can create one for you.</source>
        <translation>Saisissez un jeton. L’administrateur du cluster peut vous en créer un.</translation>
    </message>
    <message>
        <source>On a node, this command prints the administrator’s token:
nesoid --cluster-key-file FILE --admin-token</source>
        <extracomment>The command stays as it is.</extracomment>
        <translation>Sur un nœud, cette commande affiche le jeton de l’administrateur&#xa0;:
nesoid --cluster-key-file FILE --admin-token</translation>
    </message>
    <message>
        <source>The token is stored in your keyring or, if there is none, as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>Il est alors enregistré dans votre trousseau ou, à défaut, en clair dans %1.</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Jeton</translation>
    </message>
    <message>
        <source>A token has no spaces or special characters. Copy only the token itself.</source>
        <translation>Un jeton ne contient ni espaces ni caractères spéciaux. Ne copiez que le jeton lui-même.</translation>
    </message>
    <message>
        <source>Checking…</source>
        <extracomment>Button, while the console tries a token.</extracomment>
        <translation>Vérification…</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept this token. It may be mistyped, expired, or meant for another cluster.</source>
        <translation>Le cluster n’accepte pas ce jeton. Il est peut-être mal saisi, expiré ou destiné à un autre cluster.</translation>
    </message>
    <message>
        <source>Sign In</source>
        <translation>Ouvrir une session</translation>
    </message>
    <message>
        <source>OpenID Provider</source>
        <translation>Fournisseur OpenID</translation>
    </message>
    <message>
        <source>Your sign-in has ended.</source>
        <translation>Votre session a pris fin.</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your account. Ask an administrator for a token that trusts the issuer %1 with the audience %2.</source>
        <translation>Le cluster n’accepte pas votre compte. Demandez à un administrateur un jeton qui fait confiance à l’émetteur %1 avec l’audience %2.</translation>
    </message>
    <message>
        <source>Your token has expired. Enter another one.</source>
        <translation>Votre jeton a expiré. Saisissez-en un autre.</translation>
    </message>
    <message>
        <source>&amp;Import a Context File…</source>
        <translation>Importer un conte&amp;xte…</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusList</name>
    <message>
        <source>Critical</source>
        <translation>Critique</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Avertissement</translation>
    </message>
    <message>
        <source>Information</source>
        <translation>Information</translation>
    </message>
    <message>
        <source>The Delete key acknowledges this warning, which ends it for all users.</source>
        <translation>La touche Suppr acquitte cet avertissement, pour tous les utilisateurs.</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <extracomment>Button: ends a warning that the user has dealt with.</extracomment>
        <translation>Acquitter</translation>
    </message>
    <message>
        <source>%1 or earlier</source>
        <extracomment>When a problem began. %1: a date and a time, or a text such as &quot;2 min ago&quot;.</extracomment>
        <translation>%1 ou avant</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusTexts</name>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>No host is usable (expired: %1, out of service: %2).</source>
        <translation>Aucun hôte n’est utilisable (expirés : %1, hors service : %2).</translation>
    </message>
    <message>
        <source>Start an instance, or put a host back into service.</source>
        <translation>Démarrez une instance ou remettez un hôte en service.</translation>
    </message>
    <message>
        <source>down</source>
        <extracomment>State of a service that has no usable host.</extracomment>
        <translation>en panne</translation>
    </message>
    <message>
        <source>The last instance of the service is gone.</source>
        <translation>La dernière instance du service a disparu.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) expired.</source>
        <translation>
            <numerusform>Hôtes expirés : %1 sur %Ln.</numerusform>
            <numerusform>Hôtes expirés : %1 sur %Ln.</numerusform>
        </translation>
    </message>
    <message>
        <source>Restart their programs, or delete the hosts that are gone for good.</source>
        <translation>Redémarrez leurs programmes ou supprimez les hôtes qui n’existent plus.</translation>
    </message>
    <message>
        <source>See its deliveries for the cause, and check the receiver.</source>
        <translation>Consultez la cause dans ses livraisons et vérifiez le destinataire.</translation>
    </message>
    <message>
        <source>The token expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Le jeton a expiré le %1.</translation>
    </message>
    <message>
        <source>The token expires on %1.</source>
        <translation>Le jeton expire le %1.</translation>
    </message>
    <message>
        <source>Extend or replace the token, or delete it if it is no longer used.</source>
        <translation>Prolongez ou remplacez le jeton, ou supprimez-le s’il ne sert plus.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln instance(s) refused the current version.</source>
        <translation>
            <numerusform>Instances ayant refusé la version actuelle : %1 sur %Ln.</numerusform>
            <numerusform>Instances ayant refusé la version actuelle : %1 sur %Ln.</numerusform>
        </translation>
    </message>
    <message>
        <source>Correct the configuration, or undo the change.</source>
        <translation>Corrigez la configuration ou annulez la modification.</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>refusé</translation>
    </message>
    <message numerus="yes">
        <source>An outdated version runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>Instances utilisant une version périmée : %1 sur %Ln.</numerusform>
            <numerusform>Instances utilisant une version périmée : %1 sur %Ln.</numerusform>
        </translation>
    </message>
    <message>
        <source>See the logs of these instances.</source>
        <translation>Consultez les journaux de ces instances.</translation>
    </message>
    <message>
        <source>old version</source>
        <translation>ancienne version</translation>
    </message>
    <message>
        <source>A rollout is in step %1 of %2.</source>
        <translation>Un déploiement en est à l’étape %1 sur %2.</translation>
    </message>
    <message>
        <source>Follow its progress, or abort it.</source>
        <translation>Suivez sa progression ou interrompez-le.</translation>
    </message>
    <message>
        <source>rolling out</source>
        <translation>en déploiement</translation>
    </message>
    <message>
        <source>A rollout is waiting for approval (%1 of %2).</source>
        <translation>Un déploiement attend une approbation (%1 sur %2).</translation>
    </message>
    <message>
        <source>needs approval</source>
        <translation>à approuver</translation>
    </message>
    <message>
        <source>A rollout is waiting to start.</source>
        <translation>Un déploiement attend de démarrer.</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>en attente</translation>
    </message>
    <message>
        <source>The rollout was rolled back.</source>
        <translation>Le déploiement a fait l’objet d’un retour arrière.</translation>
    </message>
    <message>
        <source>Fix the cause, and roll the change out again.</source>
        <translation>Corrigez la cause et redéployez la modification.</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>retour arrière</translation>
    </message>
    <message>
        <source>Review the change in the history.</source>
        <translation>Examinez la modification dans l’historique.</translation>
    </message>
    <message>
        <source>emergency</source>
        <translation>urgence</translation>
    </message>
    <message>
        <source>Check that the nodes are running and can reach each other.</source>
        <translation>Vérifiez que les nœuds fonctionnent et peuvent se joindre.</translation>
    </message>
    <message>
        <source>Check the free disk space and the node&apos;s log.</source>
        <translation>Vérifiez l’espace disque libre et le journal du nœud.</translation>
    </message>
    <message>
        <source>The node is dead.</source>
        <translation>Le nœud est mort.</translation>
    </message>
    <message>
        <source>Start it again, or remove it from the cluster.</source>
        <translation>Redémarrez-le ou retirez-le du cluster.</translation>
    </message>
    <message>
        <source>The node has been silent for longer than usual.</source>
        <translation>Le nœud est silencieux depuis plus longtemps que d’habitude.</translation>
    </message>
    <message>
        <source>The node is cut off from the majority.</source>
        <translation>Le nœud est isolé de la majorité.</translation>
    </message>
    <message>
        <source>The node may lack recent changes.</source>
        <translation>Il manque peut-être des modifications récentes au nœud.</translation>
    </message>
    <message>
        <source>There is no leader, so web-hooks and rollouts are paused.</source>
        <translation>Sans leader, les web-hooks et les déploiements sont en pause.</translation>
    </message>
    <message>
        <source>The node cannot write to its disk.</source>
        <translation>Le nœud ne peut pas écrire sur son disque.</translation>
    </message>
    <message>
        <source>The node&apos;s data file is damaged.</source>
        <translation>Le fichier de données du nœud est endommagé.</translation>
    </message>
    <message>
        <source>Read the node&apos;s log before you stop it.</source>
        <translation>Lisez le journal du nœud avant de l’arrêter.</translation>
    </message>
    <message>
        <source>The node&apos;s disk is nearly full.</source>
        <translation>Le disque du nœud est presque plein.</translation>
    </message>
    <message>
        <source>The last backup has failed or is too old.</source>
        <translation>La dernière sauvegarde a échoué ou est trop ancienne.</translation>
    </message>
    <message>
        <source>The node uses more than 60 % of its memory.</source>
        <translation>Le nœud utilise plus de 60 % de sa mémoire.</translation>
    </message>
    <message>
        <source>The data uses more than 80 % of --max-storage.</source>
        <translation>Les données occupent plus de 80 % de --max-storage.</translation>
    </message>
    <message>
        <source>Delete data, or raise the limit.</source>
        <translation>Supprimez des données ou augmentez la limite.</translation>
    </message>
    <message>
        <source>The node&apos;s clock is wrong.</source>
        <translation>L’horloge du nœud est décalée.</translation>
    </message>
    <message>
        <source>Synchronize the clocks with NTP.</source>
        <translation>Synchronisez les horloges avec NTP.</translation>
    </message>
    <message>
        <source>The node lacks a key that secrets are encrypted with.</source>
        <translation>Il manque au nœud une clé qui chiffre des secrets.</translation>
    </message>
    <message>
        <source>Give all nodes the same keys.</source>
        <translation>Donnez les mêmes clés à tous les nœuds.</translation>
    </message>
    <message>
        <source>The certificate expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Le certificat a expiré le %1.</translation>
    </message>
    <message>
        <source>The certificate expires on %1.</source>
        <translation>Le certificat expire le %1.</translation>
    </message>
    <message>
        <source>Renew the certificate.</source>
        <translation>Renouvelez le certificat.</translation>
    </message>
    <message>
        <source>The nodes run different releases: %1.</source>
        <translation>Les nœuds exécutent des versions différentes : %1.</translation>
    </message>
    <message>
        <source>Finish the upgrade.</source>
        <translation>Terminez la mise à niveau.</translation>
    </message>
    <message>
        <source>This voter is absent.</source>
        <translation>Ce nœud votant est absent.</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over with nesoi voters set.</source>
        <translation>Démarrez-le, ou transférez sa voix avec nesoi voters set.</translation>
    </message>
    <message>
        <source>There are too few voters, or their change is stuck.</source>
        <translation>Il y a trop peu de nœuds votants, ou leur changement est bloqué.</translation>
    </message>
    <message>
        <source>Start the missing nodes, and run nesoi voters set.</source>
        <translation>Démarrez les nœuds manquants, puis exécutez nesoi voters set.</translation>
    </message>
    <message>
        <source>The cluster is open: anyone who can reach a node can read and change everything.</source>
        <translation>Le cluster est ouvert&#xa0;: quiconque atteint un nœud peut tout lire et tout modifier.</translation>
    </message>
    <message>
        <source>Give the nodes a cluster key.</source>
        <translation>Donnez aux nœuds une clé de cluster.</translation>
    </message>
    <message>
        <source>All is well.</source>
        <translation>Tout va bien.</translation>
    </message>
    <message>
        <source>Waiting for the current status…</source>
        <translation>En attente de l’état actuel…</translation>
    </message>
    <message>
        <source>The status could not be read. %1</source>
        <translation>L’état n’a pas pu être lu. %1</translation>
    </message>
    <message>
        <source>This node is too old to report problems. Upgrade it to release 0.3.0 or later.</source>
        <translation>Ce nœud est trop ancien pour signaler les problèmes. Mettez-le à niveau vers la version 0.3.0 ou ultérieure.</translation>
    </message>
    <message>
        <source>The status is incomplete. %1</source>
        <translation>L’état est incomplet. %1</translation>
    </message>
    <message>
        <source>Your token does not have permission to read everything.</source>
        <translation>Votre jeton n’a pas l’autorisation de tout lire.</translation>
    </message>
    <message>
        <source>Only the most severe entries are shown.</source>
        <translation>Seules les entrées les plus graves sont affichées.</translation>
    </message>
    <message>
        <source>Without a leader, the state of web-hooks is unknown.</source>
        <translation>Sans leader, l’état des web-hooks est inconnu.</translation>
    </message>
    <message>
        <source>A node has not reported its state.</source>
        <translation>Un nœud n’a pas signalé son état.</translation>
    </message>
    <message>
        <source>The node has left the cluster.</source>
        <translation>Le nœud a quitté le cluster.</translation>
    </message>
    <message>
        <source>Start it again if it is still needed.</source>
        <translation>Redémarrez-le s’il est encore nécessaire.</translation>
    </message>
    <message>
        <source>%1 of %2 healthy</source>
        <extracomment>%1 and %2: numbers of instances of a service.</extracomment>
        <translation>%1 sur %2 en bonne santé</translation>
    </message>
    <message>
        <source>Review that change, and undo it if it is the cause.</source>
        <translation>Vérifiez cette modification, et annulez-la si elle est en cause.</translation>
    </message>
    <message>
        <source>If this is not intended, see the logs of its instances and the recent changes.</source>
        <translation>Si ce n’est pas voulu, consultez les journaux de ses instances et les modifications récentes.</translation>
    </message>
    <message>
        <source>gone</source>
        <extracomment>State of a service whose last host was deleted.</extracomment>
        <translation>disparu</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) out of service.</source>
        <translation>
            <numerusform>Hôtes hors service&#xa0;: %1 sur %Ln.</numerusform>
            <numerusform>Hôtes hors service&#xa0;: %1 sur %Ln.</numerusform>
        </translation>
    </message>
    <message>
        <source>Put them back in service when they are ready.</source>
        <translation>Remettez-les en service quand ils seront prêts.</translation>
    </message>
    <message>
        <source>The service is below its floor, so clients also get expired hosts (alive: %1, held: %2).</source>
        <extracomment>The floor is the smallest share of a service&apos;s hosts that must be alive.</extracomment>
        <translation>Le service est sous son plancher. Les clients reçoivent donc aussi des hôtes expirés (actifs&#xa0;: %1, retenus&#xa0;: %2).</translation>
    </message>
    <message>
        <source>below its floor</source>
        <translation>sous son plancher</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) expired because of refused tokens, such as “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>
            <numerusform>%Ln hôte a expiré, car son jeton «&#xa0;%1&#xa0;» est refusé.</numerusform>
            <numerusform>%Ln hôtes ont expiré à cause de jetons refusés, comme «&#xa0;%1&#xa0;».</numerusform>
        </translation>
    </message>
    <message>
        <source>Extend or correct these tokens, or give the instances new ones.</source>
        <translation>Prolongez ou corrigez ces jetons, ou donnez-en de nouveaux aux instances.</translation>
    </message>
    <message>
        <source>The policy was deleted, so its rules no longer apply.</source>
        <translation>La politique a été supprimée. Ses règles ne s’appliquent plus.</translation>
    </message>
    <message>
        <source>If this is not intended, undo the deletion.</source>
        <translation>Si ce n’est pas voulu, annulez la suppression.</translation>
    </message>
    <message>
        <source>Its version of the secret “%1” was destroyed, so no new instance can start.</source>
        <translation>Sa version du secret «&#xa0;%1&#xa0;» a été détruite. Aucune nouvelle instance ne peut démarrer.</translation>
    </message>
    <message>
        <source>Roll out another version of the secret.</source>
        <translation>Déployez une autre version du secret.</translation>
    </message>
    <message numerus="yes">
        <source>A version that the restored backup lacks runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>Instances dont la version manque dans la sauvegarde restaurée&#xa0;: %1 sur %Ln.</numerusform>
            <numerusform>Instances dont la version manque dans la sauvegarde restaurée&#xa0;: %1 sur %Ln.</numerusform>
        </translation>
    </message>
    <message>
        <source>Roll that configuration out again, because new instances cannot get it.</source>
        <translation>Redéployez cette configuration, car les nouvelles instances ne peuvent pas l’obtenir.</translation>
    </message>
    <message numerus="yes">
        <source>The application was deleted, but is still used by %Ln instance(s).</source>
        <translation>
            <numerusform>L’application a été supprimée, mais %Ln instance l’utilise encore.</numerusform>
            <numerusform>L’application a été supprimée, mais %Ln instances l’utilisent encore.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Patches are ignored by %Ln instance(s) with an older nesoi.</source>
        <translation>
            <numerusform>%Ln instance avec un ancien nesoi ignore les patchs.</numerusform>
            <numerusform>%Ln instances avec un ancien nesoi ignorent les patchs.</numerusform>
        </translation>
    </message>
    <message>
        <source>Upgrade nesoi on these hosts.</source>
        <translation>Mettez nesoi à jour sur ces hôtes.</translation>
    </message>
    <message>
        <source>The last change was reverted, because most instances had refused it.</source>
        <translation>La dernière modification a été annulée, car la plupart des instances l’avaient refusée.</translation>
    </message>
    <message>
        <source>reverted</source>
        <translation>annulée</translation>
    </message>
    <message>
        <source>The refused version cannot be reverted automatically.</source>
        <translation>La version refusée ne peut pas être annulée automatiquement.</translation>
    </message>
    <message>
        <source>untested</source>
        <translation>sans essai</translation>
    </message>
    <message>
        <source>A proposed change could not start. %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>Une modification proposée n’a pas pu démarrer. %1</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>non démarrée</translation>
    </message>
    <message>
        <source>Your proposal was rejected.</source>
        <translation>Votre proposition a été rejetée.</translation>
    </message>
    <message>
        <source>Edit the change, and propose it again.</source>
        <translation>Corrigez la modification et proposez-la de nouveau.</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>rejetée</translation>
    </message>
    <message>
        <source>An emergency write or an urgent rollout bypassed the policy.</source>
        <translation>Une écriture d’urgence ou un déploiement urgent a contourné la politique.</translation>
    </message>
    <message>
        <source>A rollout is running, or a proposal is waiting.</source>
        <translation>Un déploiement est en cours, ou une proposition est en attente.</translation>
    </message>
    <message>
        <source>The previous version violates the schema.</source>
        <translation>La version précédente ne respecte pas le schéma.</translation>
    </message>
    <message>
        <source>The previous version needs a secret that was destroyed.</source>
        <translation>La version précédente a besoin d’un secret qui a été détruit.</translation>
    </message>
    <message>
        <source>The history does not have the previous version.</source>
        <translation>L’historique n’a pas la version précédente.</translation>
    </message>
    <message>
        <source>Most instances do not run the previous version.</source>
        <translation>La plupart des instances n’utilisent pas la version précédente.</translation>
    </message>
    <message>
        <source>The refused version is a revert itself.</source>
        <translation>La version refusée est elle-même une annulation.</translation>
    </message>
    <message>
        <source>Another application was refused with it, and cannot be reverted.</source>
        <translation>Une autre application a été refusée avec elle, et ne peut pas être rétablie.</translation>
    </message>
    <message>
        <source>The node has no keys of a trusted issuer, so sign-ins with its JWTs fail.</source>
        <translation>Le nœud n’a pas les clés d’un émetteur approuvé. Les connexions avec ses JWT échouent.</translation>
    </message>
    <message>
        <source>See the node&apos;s log for the issuer and the cause.</source>
        <translation>Le journal du nœud indique l’émetteur et la cause.</translation>
    </message>
    <message>
        <source>A person other than its author must review and approve it.</source>
        <translation>Une autre personne que son auteur doit le vérifier et l’approuver.</translation>
    </message>
    <message>
        <source>Host names that several instances use: %1.</source>
        <translation>Noms d’hôte utilisés par plusieurs instances&#xa0;: %1.</translation>
    </message>
    <message>
        <source>Give each instance its own name.</source>
        <translation>Donnez à chaque instance son propre nom.</translation>
    </message>
    <message>
        <source>Instances whose reload keeps failing: %1.</source>
        <translation>Instances dont le rechargement échoue sans cesse&#xa0;: %1.</translation>
    </message>
    <message>
        <source>Instances that cannot render a template: %1.</source>
        <translation>Instances qui ne peuvent pas générer un modèle&#xa0;: %1.</translation>
    </message>
    <message>
        <source>Instances whose file was edited or deleted outside of Nesoi: %1.</source>
        <translation>Instances dont le fichier a été modifié ou supprimé hors de Nesoi&#xa0;: %1.</translation>
    </message>
    <message>
        <source>Instances whose health keeps changing: %1.</source>
        <translation>Instances dont l’état de santé change sans cesse&#xa0;: %1.</translation>
    </message>
    <message>
        <source>Instances that are waiting for their configuration: %1.</source>
        <translation>Instances qui attendent leur configuration&#xa0;: %1.</translation>
    </message>
    <message>
        <source>The current version failed on the first instances, so it is held back from the others.</source>
        <translation>La version actuelle a échoué sur les premières instances, donc les autres ne la reçoivent pas.</translation>
    </message>
    <message>
        <source>Hosts are missing since the restore (returned: %1, in the backup: %2).</source>
        <translation>Des hôtes manquent depuis la restauration (revenus&#xa0;: %1, dans la sauvegarde&#xa0;: %2).</translation>
    </message>
    <message>
        <source>If the tokens of the instances are newer than the backup, issue them again.</source>
        <translation>Si les jetons des instances sont plus récents que la sauvegarde, émettez-les de nouveau.</translation>
    </message>
    <message>
        <source>The service has lost its master %1.</source>
        <extracomment>%1: path of a host.</extracomment>
        <translation>Le service a perdu son maître %1.</translation>
    </message>
    <message>
        <source>Bring that host back, or make another one the master.</source>
        <translation>Rétablissez cet hôte, ou désignez un autre maître.</translation>
    </message>
    <message>
        <source>The node&apos;s disk is slow.</source>
        <translation>Le disque du nœud est lent.</translation>
    </message>
    <message>
        <source>Check the disk and what else uses it.</source>
        <translation>Vérifiez le disque et les autres programmes qui l’utilisent.</translation>
    </message>
    <message>
        <source>A change was stored untested for some or all instances.</source>
        <translation>Une modification a été enregistrée sans test pour tout ou partie des instances.</translation>
    </message>
    <message>
        <source>The cluster was restored from a backup, so revoked tokens and destroyed secrets may be back.</source>
        <translation>Le cluster a été restauré depuis une sauvegarde. Des jetons révoqués et des secrets détruits peuvent être de retour.</translation>
    </message>
    <message>
        <source>Revoke, rotate or destroy them again. Then acknowledge this warning.</source>
        <translation>Révoquez-les, renouvelez-les ou détruisez-les à nouveau, puis acquittez cet avertissement.</translation>
    </message>
    <message>
        <source>Undo the deletion of %1, or stop these instances.</source>
        <translation>Annulez la suppression de %1, ou arrêtez ces instances.</translation>
    </message>
    <message>
        <source>Create %1, or correct --app of these instances.</source>
        <translation>Créez %1, ou corrigez l’option --app de ces instances.</translation>
    </message>
    <message>
        <source>See the logs of these instances to find out why they wait for %1.</source>
        <translation>Consultez les journaux de ces instances pour savoir pourquoi elles attendent %1.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln delivery attempt(s) to a web-hook failed.</source>
        <translation>
            <numerusform>%Ln tentative de livraison à un web-hook a échoué.</numerusform>
            <numerusform>%Ln tentatives de livraison à un web-hook ont échoué.</numerusform>
        </translation>
    </message>
    <message>
        <source>The health of its instances is unknown, because this node is too old.</source>
        <translation>La santé de ses instances est inconnue, car ce nœud est trop ancien.</translation>
    </message>
    <message>
        <source>The version had been healthy, so it gets a second trial.</source>
        <translation>La version fonctionnait bien, elle a donc droit à un second essai.</translation>
    </message>
    <message>
        <source>No instance is in service.</source>
        <translation>Aucune instance n’est en service.</translation>
    </message>
    <message>
        <source>Check the disks and the permissions on these hosts.</source>
        <translation>Vérifiez les disques et les autorisations sur ces hôtes.</translation>
    </message>
    <message>
        <source>Check that the tokens of these instances may read the application and its secrets.</source>
        <translation>Vérifiez que les jetons de ces instances peuvent lire l’application et ses secrets.</translation>
    </message>
    <message>
        <source>Instances have refused a recent version, and no later one has passed yet.</source>
        <translation>Des instances ont refusé une version récente, et aucune version ultérieure n’a encore réussi son essai.</translation>
    </message>
    <message>
        <source>None of them is in a service that counts under the policy.</source>
        <translation>Aucune n’appartient à un service qui compte selon la politique.</translation>
    </message>
    <message>
        <source>The application does not exist, but instances use it.</source>
        <translation>L’application n’existe pas, mais des instances l’utilisent.</translation>
    </message>
    <message>
        <source>Restore a backup, or create the application again.</source>
        <translation>Restaurez une sauvegarde ou recréez l’application.</translation>
    </message>
    <message>
        <source>The instances change in turns. If this lasts, see their logs.</source>
        <translation>Les instances changent à tour de rôle. Si cela dure, consultez leurs journaux.</translation>
    </message>
    <message>
        <source>Check the disk and the permissions on that host, and roll the change out again.</source>
        <translation>Vérifiez le disque et les autorisations sur cet hôte, puis redéployez la modification.</translation>
    </message>
    <message>
        <source>The next reload or restart discards the edit, so store it in Nesoi first. If the program rewrites its own file, use --keep-edits, or remove that file from the application if that is a folder. An edited file that has left a folder stays until you delete it.</source>
        <translation>Le prochain rechargement ou redémarrage annule la modification. Enregistrez-la donc d’abord dans Nesoi. Si le programme réécrit son propre fichier, utilisez --keep-edits, ou retirez ce fichier de l’application si celle-ci est un dossier. Un fichier modifié qui ne fait plus partie d’un dossier reste en place jusqu’à ce que vous le supprimiez.</translation>
    </message>
    <message>
        <source>If the program is only slow to start, give the rollout a longer timeout (--timeout), or use nesoi run --start-timeout.</source>
        <extracomment>After a rollback. The words with dashes are options, and &quot;nesoi run&quot; is a command.</extracomment>
        <translation>Si le programme est seulement lent à démarrer, donnez un délai plus long au déploiement (--timeout), ou utilisez nesoi run --start-timeout.</translation>
    </message>
    <message>
        <source>Instances that cannot write the file with the current version: %1.</source>
        <extracomment>%1: a number.</extracomment>
        <translation>Instances qui ne peuvent pas écrire le fichier de la version actuelle&#xa0;: %1.</translation>
    </message>
    <message>
        <source>No instance serves, because all are restarting or starting.</source>
        <translation>Aucune instance n’est en service, car toutes démarrent ou redémarrent.</translation>
    </message>
    <message>
        <source>If this lasts, see the logs of the instances.</source>
        <translation>Si cela dure, consultez les journaux des instances.</translation>
    </message>
    <message>
        <source>Check the services that the instances depend on, and see their logs. Nesoi tries that change by itself, and keeps it if it helps.</source>
        <translation>Vérifiez les services dont dépendent les instances et consultez les journaux de celles-ci. Nesoi essaie lui-même cette modification et la conserve si elle résout le problème.</translation>
    </message>
    <message>
        <source>Nesoi withholds a change of %1 from failing instances.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi retient une modification de %1 que des instances en échec n’ont pas reçue.</translation>
    </message>
    <message>
        <source>Nesoi tries a change of %1, because the earlier version does not work.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi essaie une modification de %1, car la version précédente ne fonctionne pas.</translation>
    </message>
    <message>
        <source>Nesoi has returned instances to the earlier version of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi a ramené des instances à la version précédente de %1.</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for new hosts in a template.</source>
        <translation>Nesoi a redémarré ou rechargé des instances pour de nouveaux hôtes dans un modèle.</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for a change of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi a redémarré ou rechargé des instances pour une modification de %1.</translation>
    </message>
    <message>
        <source>A change was overwritten by a write that had not seen it.</source>
        <translation>Une modification a été écrasée par une écriture qui n’en avait pas connaissance.</translation>
    </message>
    <message>
        <source>Open it in the history, and make it again. If it is not needed, acknowledge this entry.</source>
        <translation>Ouvrez-la dans l’historique et refaites-la. Si elle est inutile, acquittez cette entrée.</translation>
    </message>
    <message>
        <source>Nodes are running, but cannot reach each other directly: %1.</source>
        <extracomment>%1: pairs of addresses.</extracomment>
        <translation>Des nœuds fonctionnent, mais ne peuvent pas se joindre directement&#xa0;: %1.</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between them. Allow UDP and TCP in both directions.</source>
        <translation>Vérifiez le réseau et les pare-feu entre eux. Autorisez UDP et TCP dans les deux sens.</translation>
    </message>
    <message>
        <source>Stored timestamps lie in the future, up to %1. Until then, further changes of these resources get wrong times, too.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Des horodatages enregistrés sont dans le futur, jusqu’au %1. D’ici là, les nouvelles modifications de ces ressources reçoivent aussi des heures erronées.</translation>
    </message>
    <message>
        <source>Check the clocks of all nodes. If they are right, this ends by itself at that time.</source>
        <translation>Vérifiez les horloges de tous les nœuds. Si elles sont justes, cela cessera de soi-même à ce moment-là.</translation>
    </message>
    <message>
        <source>The connected node sees no majority, so it may be the one that is cut off. Check the network, and whether the other nodes are running.</source>
        <translation>Le nœud connecté ne voit pas de majorité, c’est donc peut-être lui qui est isolé. Vérifiez le réseau, et si les autres nœuds fonctionnent.</translation>
    </message>
    <message>
        <source>If it has lost its vote through nesoi voters set --force, it must stay off, or it could form a second majority. Otherwise, start it again or remove it.</source>
        <translation>S’il a perdu sa voix par nesoi voters set --force, il doit rester arrêté, sinon il pourrait former une seconde majorité. Dans le cas contraire, redémarrez-le ou retirez-le.</translation>
    </message>
    <message>
        <source>The deletion of the application was overwritten by a write that had not seen it.</source>
        <translation>La suppression de l’application a été écrasée par une écriture qui n’en avait pas connaissance.</translation>
    </message>
    <message>
        <source>Delete the application again, or acknowledge this entry to keep it.</source>
        <translation>Supprimez de nouveau l’application, ou acquittez cette entrée pour la conserver.</translation>
    </message>
    <message>
        <source>A change was overwritten by a deletion that had not seen it.</source>
        <translation>Une modification a été écrasée par une suppression qui n’en avait pas connaissance.</translation>
    </message>
    <message>
        <source>Restore that version from the history, or acknowledge this entry.</source>
        <translation>Restaurez cette version depuis l’historique, ou acquittez cette entrée.</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over to another node.</source>
        <translation>Démarrez-le, ou transférez sa voix à un autre nœud.</translation>
    </message>
    <message>
        <source>The node is running, but cut off.</source>
        <translation>Le nœud est en marche, mais isolé.</translation>
    </message>
    <message>
        <source>The node is running and sees a majority, but the connected node cannot reach it.</source>
        <translation>Le nœud est en marche et voit une majorité, mais le nœud connecté ne peut pas le joindre.</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between the nodes.</source>
        <translation>Vérifiez le réseau et les pare-feu entre les nœuds.</translation>
    </message>
    <message>
        <source>Site %1 has no live instance.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>Le site %1 n’a aucune instance active.</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>Ces sites n’ont aucune instance active&#xa0;: %1.</translation>
    </message>
    <message>
        <source>Check the machines there, and their connection to the nodes.</source>
        <translation>Vérifiez les machines sur place et leur connexion aux nœuds.</translation>
    </message>
    <message>
        <source>site lost</source>
        <extracomment>State of a service that has no live instance in a site, such as a data centre.</extracomment>
        <translation>site perdu</translation>
    </message>
    <message>
        <source>A change of %1 may be the cause.</source>
        <extracomment>%1: path of an application. %2: a text such as &quot;just now&quot; or &quot;3 min ago&quot;.</extracomment>
        <translation>Une modification de %1 en est peut-être la cause.</translation>
    </message>
    <message>
        <source>%1 was changed %2.</source>
        <translation>%1 a été modifiée %2.</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusWatch</name>
    <message>
        <source>The response of the node is invalid.</source>
        <translation>La réponse du nœud n’est pas valide.</translation>
    </message>
</context>
<context>
    <name>nesoi::StoreDialog</name>
    <message>
        <source>Enter a text in UTF-8 of at most 64 KiB. Encode binary data, for example with base64.</source>
        <translation>Saisissez un texte en UTF-8 de 64 Kio au plus. Encodez les données binaires, par exemple en base64.</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valeur</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Afficher</translation>
    </message>
    <message>
        <source>From File…</source>
        <translation>Depuis un fichier…</translation>
    </message>
    <message>
        <source>You can paste several lines. A final line break is left out.</source>
        <translation>Vous pouvez coller plusieurs lignes. Le saut de ligne final est omis.</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>Abandonner votre saisie&#xa0;?</translation>
    </message>
</context>
<context>
    <name>nesoi::SubjectField</name>
    <message>
        <source>There is no application %1 yet: the web-hook waits for it.</source>
        <translation>L’application %1 n’existe pas encore&#xa0;: le web-hook l’attend.</translation>
    </message>
    <message>
        <source>There is no service %1 yet: the web-hook waits for it.</source>
        <translation>Le service %1 n’existe pas encore&#xa0;: le web-hook l’attend.</translation>
    </message>
    <message>
        <source>&amp;Watches</source>
        <extracomment>Label of a field: the application or service that a web-hook watches.</extracomment>
        <translation>&amp;Observe</translation>
    </message>
    <message>
        <source>A web-hook for a prefix needs release 0.6.0 on all nodes. Upgrade them, or enter one application.</source>
        <translation>Un web-hook pour un préfixe exige la version 0.6.0 sur tous les nœuds. Mettez-les à niveau, ou saisissez une seule application.</translation>
    </message>
    <message>
        <source>Enter /app/NAME for an application, /app/PREFIX* for several, or /srv/NAME for a service.</source>
        <extracomment>Keep &quot;/app/&quot; and &quot;/srv/&quot; as they are. NAME and PREFIX may be translated.</extracomment>
        <translation>Écrivez /app/NOM pour une application, /app/PRÉFIXE* pour plusieurs, ou /srv/NOM pour un service.</translation>
    </message>
</context>
<context>
    <name>nesoi::ThemeMenu</name>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the theme of the desktop.</extracomment>
        <translation>&amp;Suivre le système</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <extracomment>Theme with dark text on a light background.</extracomment>
        <translation>&amp;Clair</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <extracomment>Theme with light text on a dark background.</extracomment>
        <translation>S&amp;ombre</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>&amp;Thème</translation>
    </message>
</context>
<context>
    <name>nesoi::TileList</name>
    <message numerus="yes">
        <source>and %Ln more</source>
        <extracomment>The last tile stands for the nodes or applications that have no tile of their own.</extracomment>
        <translation>
            <numerusform>et %Ln de plus</numerusform>
            <numerusform>et %Ln de plus</numerusform>
        </translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>Tout afficher</translation>
    </message>
</context>
<context>
    <name>nesoi::TimelineView</name>
    <message>
        <source>Undo…</source>
        <translation>Défaire…</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Restaurer…</translation>
    </message>
    <message>
        <source>History</source>
        <extracomment>Title of a tab: the changes and rollouts of an application.</extracomment>
        <translation>Historique</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenForm</name>
    <message>
        <source>Path</source>
        <translation>Chemin</translation>
    </message>
    <message>
        <source>Permission</source>
        <translation>Autorisation</translation>
    </message>
    <message>
        <source>Add Rule</source>
        <translation>Ajouter une règle</translation>
    </message>
    <message>
        <source>Remove this rule</source>
        <translation>Supprimer cette règle</translation>
    </message>
    <message>
        <source>read</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>lire</translation>
    </message>
    <message>
        <source>read and write</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>lire et écrire</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>aucune</translation>
    </message>
    <message>
        <source>Permissions</source>
        <extracomment>Heading of a list of rules.</extracomment>
        <translation>Autorisations</translation>
    </message>
    <message>
        <source>A rule also applies to everything below its path. If several rules match, the one with the longest path wins.</source>
        <translation>Une règle vaut aussi pour tout ce qui se trouve sous son chemin. Si plusieurs règles conviennent, le chemin le plus long décide.</translation>
    </message>
    <message>
        <source>Expires on</source>
        <extracomment>Check box, followed by a time.</extracomment>
        <translation>Expire le</translation>
    </message>
    <message>
        <source>Time of expiry</source>
        <translation>Date d’expiration</translation>
    </message>
    <message>
        <source>store (only secrets)</source>
        <extracomment>What a token may do at a path below /secrets: store new values, but read none.</extracomment>
        <translation>enregistrer (secrets uniquement)</translation>
    </message>
    <message>
        <source>This token also has “trust” or “quota”. The form keeps them, and the Text tab shows them.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>Ce jeton a aussi « trust » ou « quota ». Le formulaire les conserve et l’onglet Texte les affiche.</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenPresetFields</name>
    <message>
        <source>Enter the full name of an existing application.</source>
        <translation>Saisissez le nom complet d’une application existante.</translation>
    </message>
    <message>
        <source>No secrets were added. %1</source>
        <extracomment>%1: a sentence.</extracomment>
        <translation>Aucun secret n’a été ajouté. %1</translation>
    </message>
    <message>
        <source>Instance: runs an application</source>
        <translation>Instance&#xa0;: exécute une application</translation>
    </message>
    <message>
        <source>CI: changes an application</source>
        <translation>CI&#xa0;: modifie une application</translation>
    </message>
    <message>
        <source>Reader: changes nothing</source>
        <translation>Lecteur&#xa0;: ne modifie rien</translation>
    </message>
    <message>
        <source>On call: changes all applications and services</source>
        <translation>Astreinte&#xa0;: modifie toute application et tout service</translation>
    </message>
    <message>
        <source>Prometheus: reads metrics and hosts</source>
        <translation>Prometheus&#xa0;: lit les métriques et les hôtes</translation>
    </message>
    <message>
        <source>Preset</source>
        <extracomment>A ready-made set of permissions for a token.</extracomment>
        <translation>Préréglage</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Application</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Service</translation>
    </message>
    <message>
        <source>May read the &amp;secrets that the application uses now</source>
        <translation>Peut lire les &amp;secrets que l’application utilise actuellement</translation>
    </message>
    <message>
        <source>The console knows no application with this name. Check the spelling.</source>
        <translation>La console ne connaît aucune application de ce nom. Vérifiez l’orthographe.</translation>
    </message>
</context>
<context>
    <name>nesoi::TokensPage</name>
    <message>
        <source>never</source>
        <translation>jamais</translation>
    </message>
    <message>
        <source>You use the token “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>Vous utilisez le jeton « %1 ».</translation>
    </message>
    <message>
        <source>There are no tokens yet</source>
        <translation>Il n’y a pas encore de jeton</translation>
    </message>
    <message>
        <source>Create one for each application or person. A token defines what its owner has permission to read and change.</source>
        <translation>Créez-en un pour chaque application ou personne. Il définit ce que son détenteur peut lire et modifier.</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>Jetons</translation>
    </message>
    <message>
        <source>&amp;New Token…</source>
        <translation>&amp;Nouveau jeton…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nom</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Règles</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Expire</translation>
    </message>
    <message>
        <source>secret revoked</source>
        <extracomment>State of a token, in place of the time at which it expires.</extracomment>
        <translation>secret révoqué</translation>
    </message>
    <message>
        <source>This token cannot be used. Delete it, or save a change to get a new secret.</source>
        <translation>Personne ne peut utiliser ce jeton. Supprimez-le, ou enregistrez une modification pour obtenir un nouveau secret.</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>Renouveler…</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>Renouveler %1</translation>
    </message>
    <message>
        <source>Overlap in minutes</source>
        <translation>Chevauchement en minutes</translation>
    </message>
    <message>
        <source>The token gets a new secret. The previous one stays valid for this time, so that its users can switch. After a leak, enter 0.</source>
        <translation>Le jeton reçoit un nouveau secret. Le précédent reste valide pendant cette durée, pour que ses utilisateurs puissent en changer. Après une fuite, saisissez 0.</translation>
    </message>
    <message>
        <source>Rotate</source>
        <translation>Renouveler</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>expiré</translation>
    </message>
</context>
<context>
    <name>nesoi::UnsavedGuard</name>
    <message>
        <source>Unsaved Changes</source>
        <translation>Modifications non enregistrées</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) were not saved. Discard them?</source>
        <translation>
            <numerusform>%n modification n’a pas été enregistrée. L’abandonner&#xa0;?</numerusform>
            <numerusform>%n modifications n’ont pas été enregistrées. Les abandonner&#xa0;?</numerusform>
        </translation>
    </message>
    <message>
        <source>Keep &amp;Editing</source>
        <extracomment>Button: closes this question, so that the user can save the changes.</extracomment>
        <translation>&amp;Continuer l’édition</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <extracomment>Button: discards the unsaved changes.</extracomment>
        <translation>&amp;Abandonner les modifications</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionDiff</name>
    <message>
        <source>The difference is not known: the history does not have the earlier version.</source>
        <translation>La différence est inconnue&#xa0;: l’historique ne contient pas la version précédente.</translation>
    </message>
    <message>
        <source>The difference is not known. %1</source>
        <translation>La différence est inconnue. %1</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionList</name>
    <message>
        <source>Changes</source>
        <translation>Modifications</translation>
    </message>
    <message>
        <source>The history could not be read. %1</source>
        <translation>Impossible de lire l’historique. %1</translation>
    </message>
    <message numerus="yes">
        <source>Reading the history: %Ln change(s) so far…</source>
        <translation>
            <numerusform>Lecture de l’historique&#xa0;: %Ln modification jusqu’ici…</numerusform>
            <numerusform>Lecture de l’historique&#xa0;: %Ln modifications jusqu’ici…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Only the newest %Ln change(s) have been read.</source>
        <translation>
            <numerusform>Seule %Ln modification, la plus récente, a été lue.</numerusform>
            <numerusform>Seules les %Ln modifications les plus récentes ont été lues.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln change(s).</source>
        <extracomment>%1: the number of changes that the filter leaves.</extracomment>
        <translation>
            <numerusform>%1 sur %Ln modification.</numerusform>
            <numerusform>%1 sur %Ln modifications.</numerusform>
        </translation>
    </message>
    <message>
        <source>The history has no changes here.</source>
        <translation>L’historique ne contient aucune modification ici.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s).</source>
        <translation>
            <numerusform>%Ln modification.</numerusform>
            <numerusform>%Ln modifications.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The history has %Ln gap(s): some versions are not kept.</source>
        <translation>
            <numerusform>L’historique a %Ln lacune&#xa0;: certaines versions ne sont pas conservées.</numerusform>
            <numerusform>L’historique a %Ln lacunes&#xa0;: certaines versions ne sont pas conservées.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln node(s) cannot be reached, and may have more changes.</source>
        <translation>
            <numerusform>%Ln nœud est injoignable et peut avoir d’autres modifications.</numerusform>
            <numerusform>%Ln nœuds sont injoignables et peuvent avoir d’autres modifications.</numerusform>
        </translation>
    </message>
    <message>
        <source>The node reports that some versions are missing.</source>
        <translation>Le nœud signale que certaines versions manquent.</translation>
    </message>
    <message>
        <source>This node is too old to list changed keys and rollouts.</source>
        <translation>Ce nœud est trop ancien pour lister les clés modifiées et les déploiements.</translation>
    </message>
    <message>
        <source>Changes of hosts are left out.</source>
        <translation>Les modifications des hôtes sont omises.</translation>
    </message>
    <message numerus="yes">
        <source>The keys of %Ln change(s) are not fully known.</source>
        <translation>
            <numerusform>Les clés de %Ln modification ne sont pas toutes connues.</numerusform>
            <numerusform>Les clés de %Ln modifications ne sont pas toutes connues.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::VersionModel</name>
    <message>
        <source>%1, but overwritten</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. Another user changed it at the same time and won.</extracomment>
        <translation>%1, mais écrasé</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Date</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Ressource</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Modification</translation>
    </message>
    <message>
        <source>By</source>
        <extracomment>Title of a column: who made a change.</extracomment>
        <translation>Par</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why a change was made.</extracomment>
        <translation>Motif</translation>
    </message>
    <message>
        <source>%1, after a gap</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. The version before is missing in the history.</extracomment>
        <translation>%1, après une lacune</translation>
    </message>
    <message>
        <source>rollout waiting</source>
        <translation>déploiement en attente</translation>
    </message>
    <message>
        <source>rollout running</source>
        <translation>déploiement en cours</translation>
    </message>
    <message>
        <source>rollout promoted</source>
        <translation>déploiement promu</translation>
    </message>
    <message>
        <source>rollout rolled back</source>
        <translation>retour arrière du déploiement</translation>
    </message>
    <message>
        <source>rollout aborted</source>
        <translation>déploiement interrompu</translation>
    </message>
    <message>
        <source>rollout superseded</source>
        <translation>déploiement remplacé</translation>
    </message>
    <message>
        <source>rollout rejected</source>
        <translation>déploiement rejeté</translation>
    </message>
    <message>
        <source>rollout not started</source>
        <translation>déploiement non démarré</translation>
    </message>
    <message>
        <source>stored without a trial</source>
        <translation>enregistré sans essai</translation>
    </message>
    <message>
        <source>rollout, outcome unknown</source>
        <translation>déploiement, résultat inconnu</translation>
    </message>
    <message>
        <source>(not known)</source>
        <extracomment>It is not known which keys a change has changed.</extracomment>
        <translation>(inconnues)</translation>
    </message>
    <message>
        <source>Changed keys</source>
        <translation>Clés modifiées</translation>
    </message>
    <message>
        <source>created</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>créée</translation>
    </message>
    <message>
        <source>changed</source>
        <extracomment>What happened to a resource: its content was changed.</extracomment>
        <translation>modifiée</translation>
    </message>
    <message>
        <source>deleted</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>supprimée</translation>
    </message>
    <message>
        <source>expired</source>
        <extracomment>What happened to a host: its last heartbeat is too long ago.</extracomment>
        <translation>expiré</translation>
    </message>
    <message>
        <source>came back</source>
        <extracomment>What happened to a host: it had expired and sent a heartbeat again.</extracomment>
        <translation>de retour</translation>
    </message>
    <message>
        <source>reverted automatically</source>
        <extracomment>What happened to an application: the cluster has brought its previous version back.</extracomment>
        <translation>annulée automatiquement</translation>
    </message>
    <message>
        <source>urgent rollout</source>
        <translation>déploiement urgent</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the short name of a version of a resource, such as 3f9c2ab.</extracomment>
        <translation>Version</translation>
    </message>
    <message>
        <source>secret %1</source>
        <extracomment>Among the keys that a change has changed. %1: name of a secret.</extracomment>
        <translation>secret %1</translation>
    </message>
    <message>
        <source>put back in service</source>
        <extracomment>What happened to a host.</extracomment>
        <translation>remis en service</translation>
    </message>
    <message>
        <source>taken out of service</source>
        <translation>mis hors service</translation>
    </message>
    <message>
        <source>after %1</source>
        <extracomment>When a proposal was rejected. Only the time of the proposal is known, which is %1.</extracomment>
        <translation>après %1</translation>
    </message>
    <message>
        <source>Proposed by %1 on %2</source>
        <extracomment>%1: name of a user. %2: a date and a time.</extracomment>
        <translation>Proposé par %1 le %2</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionPair</name>
    <message>
        <source>%1: %2</source>
        <extracomment>A fact about a file or a secret, such as &quot;Line breaks: CRLF&quot;.</extracomment>
        <translation>%1&#xa0;: %2</translation>
    </message>
    <message>
        <source>The file is empty.</source>
        <translation>Le fichier est vide.</translation>
    </message>
    <message>
        <source>%1 (added)</source>
        <extracomment>%1: path of a file in a folder.</extracomment>
        <translation>%1 (ajouté)</translation>
    </message>
    <message>
        <source>%1 (changed)</source>
        <translation>%1 (modifié)</translation>
    </message>
    <message>
        <source>%1 (removed)</source>
        <translation>%1 (supprimé)</translation>
    </message>
    <message>
        <source>Patch for %1: %2</source>
        <extracomment>%1: name of a host or a label. %2: such as &quot;site.conf (changed)&quot;.</extracomment>
        <translation>Patch pour %1&#xa0;: %2</translation>
    </message>
    <message>
        <source>The patch removes this file.</source>
        <translation>Le patch supprime ce fichier.</translation>
    </message>
    <message>
        <source>Spelling of the patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>Écriture du patch pour %1</translation>
    </message>
    <message>
        <source>Version of the secret %1</source>
        <extracomment>%1: name of a secret. A filter, such as &quot;url&quot;, escapes its value.</extracomment>
        <translation>Version du secret %1</translation>
    </message>
    <message>
        <source>Filter for the secret %1</source>
        <translation>Filtre pour le secret %1</translation>
    </message>
    <message>
        <source>Values that differ from the file</source>
        <translation>Valeurs qui diffèrent du fichier</translation>
    </message>
    <message>
        <source>Encoding of the file</source>
        <translation>Encodage du fichier</translation>
    </message>
    <message>
        <source>Line break at the end</source>
        <translation>Saut de ligne final</translation>
    </message>
    <message>
        <source>Line breaks</source>
        <translation>Sauts de ligne</translation>
    </message>
    <message>
        <source>Format of the file</source>
        <translation>Format du fichier</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>oui</translation>
    </message>
    <message>
        <source>no</source>
        <translation>non</translation>
    </message>
    <message>
        <source>Other fields of the document</source>
        <translation>Autres champs du document</translation>
    </message>
</context>
<context>
    <name>nesoi::WelcomePage</name>
    <message>
        <source>Welcome to Nesoi</source>
        <translation>Bienvenue dans Nesoi</translation>
    </message>
    <message>
        <source>Connect to any node of your cluster. The console discovers the other nodes automatically.</source>
        <translation>Connectez-vous à n’importe quel nœud de votre cluster. La console découvre les autres nœuds automatiquement.</translation>
    </message>
    <message>
        <source>A&amp;ddress of a node</source>
        <translation>A&amp;dresse d’un nœud</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>&amp;Connecter</translation>
    </message>
    <message>
        <source>Your connections</source>
        <translation>Vos connexions</translation>
    </message>
    <message>
        <source>&amp;Manage connections…</source>
        <extracomment>Button: opens the list of saved connections.</extracomment>
        <translation>&amp;Gérer les connexions…</translation>
    </message>
    <message>
        <source>No cluster yet?</source>
        <translation>Pas encore de cluster&#xa0;?</translation>
    </message>
    <message>
        <source>Command that starts a cluster</source>
        <translation>Commande qui démarre un cluster</translation>
    </message>
    <message>
        <source>C&amp;opy</source>
        <extracomment>Button: copies a command to the clipboard.</extracomment>
        <translation>C&amp;opier</translation>
    </message>
    <message>
        <source>&amp;Import a context file…</source>
        <extracomment>Button: opens a file with the addresses, the CA and a token of a cluster.</extracomment>
        <translation>Importer un conte&amp;xte…</translation>
    </message>
    <message>
        <source>The console keeps trying to connect.</source>
        <translation>La console continue d’essayer de se connecter.</translation>
    </message>
    <message>
        <source>&amp;Retry now</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>&amp;Réessayer maintenant</translation>
    </message>
    <message>
        <source>To start a node on this computer, run this command. Then connect to 127.0.0.1:%1.</source>
        <extracomment>%1 is a port.</extracomment>
        <translation>Pour démarrer un nœud sur cet ordinateur, exécutez cette commande. Connectez-vous ensuite à 127.0.0.1:%1.</translation>
    </message>
</context>
<context>
    <name>nesoi::WindowMenus</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Fichier</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Affichage</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <extracomment>Menu with commands that lead to other places in the program.</extracomment>
        <translation>A&amp;ller</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>A&amp;ide</translation>
    </message>
    <message>
        <source>&amp;Connections…</source>
        <translation>&amp;Connexions…</translation>
    </message>
    <message>
        <source>&amp;Disconnect</source>
        <translation>&amp;Déconnecter</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Quitter</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>Zoom a&amp;vant</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>Zoom a&amp;rrière</translation>
    </message>
    <message>
        <source>&amp;Normal size</source>
        <translation>Taille &amp;normale</translation>
    </message>
    <message>
        <source>F&amp;ind anything…</source>
        <extracomment>Opens the command palette.</extracomment>
        <translation>&amp;Tout chercher…</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <extracomment>Returns to the previous place.</extracomment>
        <translation>&amp;Précédent</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>&amp;Suivant</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>&amp;Raccourcis clavier</translation>
    </message>
    <message>
        <source>&amp;About Nesoi</source>
        <translation>À &amp;propos de Nesoi</translation>
    </message>
    <message>
        <source>New &amp;Window</source>
        <translation>Nouvelle &amp;fenêtre</translation>
    </message>
    <message>
        <source>Co&amp;mpare With…</source>
        <extracomment>Compares the cluster with another one or with a file.</extracomment>
        <translation>Co&amp;mparer à…</translation>
    </message>
    <message>
        <source>Cl&amp;ose Window</source>
        <translation>Fermer la fenêt&amp;re</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>Fermer la sess&amp;ion</translation>
    </message>
    <message>
        <source>Use Another &amp;Token…</source>
        <translation>Utiliser un autre &amp;jeton…</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>O&amp;uvrir une session…</translation>
    </message>
    <message>
        <source>Import a Context File…</source>
        <translation>Importer un fichier de contexte…</translation>
    </message>
    <message>
        <source>Undo Last Change…</source>
        <extracomment>Undoes the last change that the user has sent to the cluster.</extracomment>
        <translation>Défaire &amp;la dernière modification…</translation>
    </message>
</context>
<context>
    <name>nesoi::WriteNotice</name>
    <message>
        <source>The node has accepted the change alone, without the leader.</source>
        <translation>Le nœud a accepté la modification seul, sans le leader.</translation>
    </message>
    <message>
        <source>A change through another node may overwrite it, so check the history later.</source>
        <translation>Une modification passant par un autre nœud peut l’écraser. Consultez donc l’historique plus tard.</translation>
    </message>
    <message>
        <source>The node has accepted the change</source>
        <translation>Le nœud a accepté la modification</translation>
    </message>
    <message>
        <source>Saved only on a node that is cut off</source>
        <translation>Enregistré uniquement sur un nœud isolé</translation>
    </message>
</context>
</TS>
