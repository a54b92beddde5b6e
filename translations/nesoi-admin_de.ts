<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de" sourcelanguage="en">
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
        <translation>Hier steht noch nichts. Beginnen Sie mit { und }.</translation>
    </message>
    <message>
        <source>Expected a value: a string in &quot;quotes&quot;, a number, true, false, null, { } or [ ].</source>
        <translation>Hier wird ein Wert erwartet: eine Zeichenkette in &quot;Anführungszeichen&quot;, eine Zahl, true, false, null, { } oder [ ].</translation>
    </message>
    <message>
        <source>Expected a key in &quot;quotes&quot;.</source>
        <extracomment>The name of a member of a JSON object.</extracomment>
        <translation>Hier wird ein Schlüssel in &quot;Anführungszeichen&quot; erwartet.</translation>
    </message>
    <message>
        <source>Expected a colon between the key and its value.</source>
        <translation>Zwischen Schlüssel und Wert fehlt ein Doppelpunkt.</translation>
    </message>
    <message>
        <source>A comma or a closing bracket is missing before this.</source>
        <translation>Davor fehlt ein Komma oder eine schließende Klammer.</translation>
    </message>
    <message>
        <source>Remove this comma: nothing follows before the closing bracket.</source>
        <translation>Lassen Sie dieses Komma weg: vor der schließenden Klammer folgt nichts mehr.</translation>
    </message>
    <message>
        <source>This bracket does not match the last opening bracket.</source>
        <translation>Diese Klammer passt nicht zur letzten öffnenden Klammer.</translation>
    </message>
    <message>
        <source>This bracket is never closed.</source>
        <translation>Diese Klammer wird nie geschlossen.</translation>
    </message>
    <message>
        <source>This string has no closing quote.</source>
        <translation>Dieser Zeichenkette fehlt das schließende Anführungszeichen.</translation>
    </message>
    <message>
        <source>Write this character as an escape sequence, such as \t for a tab.</source>
        <translation>Schreiben Sie dieses Zeichen als Escape-Sequenz, etwa \t für einen Tabulator.</translation>
    </message>
    <message>
        <source>After a backslash, JSON allows only &quot; \ / b f n r t and u with four hexadecimal digits. Write a backslash itself as \\.</source>
        <translation>Nach einem Backslash erlaubt JSON nur &quot; \ / b f n r t und u mit vier Hexadezimalziffern. Schreiben Sie einen Backslash selbst als \\.</translation>
    </message>
    <message>
        <source>This is not a valid JSON number. If it is a string, put it in &quot;quotes&quot;.</source>
        <translation>Das ist keine gültige JSON-Zahl. Setzen Sie sie in &quot;Anführungszeichen&quot;, wenn sie eine Zeichenkette ist.</translation>
    </message>
    <message>
        <source>Only the words true, false and null are valid without quotes. Put any other text in &quot;quotes&quot;.</source>
        <translation>Ohne Anführungszeichen sind nur die Wörter true, false und null gültig. Setzen Sie jeden anderen Text in &quot;Anführungszeichen&quot;.</translation>
    </message>
    <message>
        <source>Unexpected text after the end of the JSON value.</source>
        <translation>Hier darf nichts mehr folgen: das JSON ist davor zu Ende.</translation>
    </message>
    <message>
        <source>Expected an object in braces: { }.</source>
        <translation>Hier wird ein Objekt in geschweiften Klammern erwartet: { }.</translation>
    </message>
    <message>
        <source>This is nested too deeply.</source>
        <translation>Das ist zu tief verschachtelt.</translation>
    </message>
    <message>
        <source>This number has too many digits to be stored exactly. Put it in &quot;quotes&quot;.</source>
        <translation>Diese Zahl hat zu viele Stellen, um exakt gespeichert zu werden. Setzen Sie sie in &quot;Anführungszeichen&quot;.</translation>
    </message>
    <message>
        <source>This key is used twice here. Choose another one.</source>
        <translation>Dieser Schlüssel kommt hier zweimal vor. Wählen Sie einen anderen.</translation>
    </message>
    <message>
        <source>This duration must be longer than 0 seconds, and at most 10 years.</source>
        <translation>Diese Dauer muss länger als 0 Sekunden sein und darf höchstens 10 Jahre betragen.</translation>
    </message>
    <message>
        <source>Expected a URL such as https://10.0.0.7:4322/nesoi, without spaces or “#”.</source>
        <translation>Hier wird eine URL erwartet, etwa https://10.0.0.7:4322/nesoi, ohne Leerzeichen und „#“.</translation>
    </message>
    <message>
        <source>A secret has 16 to 256 characters. The secret of another web-hook cannot be copied.</source>
        <translation>Ein Secret hat 16 bis 256 Zeichen. Das Secret eines anderen Web-Hooks lässt sich nicht kopieren.</translation>
    </message>
    <message>
        <source>A rule needs the path of an application or a service, such as /app/shop, a whole collection such as /srv, or a prefix such as /app/shop*.</source>
        <translation>Eine Regel braucht den Pfad einer Anwendung oder eines Dienstes wie /app/shop, eine ganze Sammlung wie /srv oder ein Präfix wie /app/shop*.</translation>
    </message>
    <message>
        <source>The field “config” is missing. It must hold the configuration.</source>
        <extracomment>Do not translate the word in quotes.</extracomment>
        <translation>Die Konfiguration gehört in das Feld „config“, das hier fehlt.</translation>
    </message>
    <message>
        <source>Add the field “%1”.</source>
        <translation>Fügen Sie das Feld „%1“ hinzu.</translation>
    </message>
    <message>
        <source>This must be the name of the resource. To change it, use More → Rename.</source>
        <translation>Hier muss der Name der Ressource stehen. Ändern können Sie ihn mit Mehr → Umbenennen.</translation>
    </message>
    <message>
        <source>Endpoints must map names to strings, such as {&quot;http&quot;: &quot;http://10.0.0.7/&quot;}.</source>
        <translation>Endpunkte müssen Namen auf Zeichenketten abbilden, etwa {&quot;http&quot;: &quot;http://10.0.0.7/&quot;}.</translation>
    </message>
    <message>
        <source>Expected true or false.</source>
        <translation>Hier ist nur true oder false erlaubt.</translation>
    </message>
    <message>
        <source>Expected a timestamp in UTC, such as &quot;2027-01-31 12:00:00&quot;.</source>
        <translation>Hier wird ein Zeitstempel in UTC erwartet, etwa &quot;2027-01-31 12:00:00&quot;.</translation>
    </message>
    <message>
        <source>“config” must match the values in the application&apos;s file. Edit the file on the “Configuration” tab.</source>
        <extracomment>Do not translate &quot;config&quot;.</extracomment>
        <translation>„config“ muss dieselben Werte enthalten wie die Datei der Anwendung. Bearbeiten Sie die Datei im Tab „Konfiguration“.</translation>
    </message>
    <message>
        <source>The patches in “for” need a format with keys. Remove them, or choose another format.</source>
        <extracomment>Do not translate &quot;for&quot;.</extracomment>
        <translation>Die Patches in „for“ brauchen ein Format mit Schlüsseln. Entfernen Sie sie, oder wählen Sie ein anderes Format.</translation>
    </message>
    <message>
        <source>The file contains a character that its encoding, Latin-1, cannot represent. Remove it, or set “encoding” to utf-8 on the “Document” tab.</source>
        <extracomment>Do not translate &quot;encoding&quot;.</extracomment>
        <translation>Die Datei enthält ein Zeichen, das es in ihrer Kodierung Latin-1 nicht gibt. Entfernen Sie es, oder setzen Sie „encoding“ im Tab „Dokument“ auf utf-8.</translation>
    </message>
    <message>
        <source>%1 To keep the text as it is, choose the format “%2”.</source>
        <extracomment>%1: a sentence that says what is wrong. %2: such as &quot;YAML&quot;.</extracomment>
        <translation>%1 Um den Text unverändert zu behalten, wählen Sie das Format „%2“.</translation>
    </message>
    <message>
        <source>This is %1, not JSON.</source>
        <translation>Das ist %1, nicht JSON.</translation>
    </message>
    <message>
        <source>JSON has no comments.</source>
        <translation>JSON erlaubt keine Kommentare.</translation>
    </message>
    <message>
        <source>Not valid as %1: %2.</source>
        <extracomment>%1: such as &quot;YAML&quot;. %2: the cause, in English.</extracomment>
        <translation>Ungültig als %1: %2.</translation>
    </message>
    <message>
        <source>Schema, with the patch “%1” in “for”: %2.</source>
        <extracomment>%1: name of a patch. %2: in English, such as &quot;pool.max must be at most 100&quot;. Do not translate &quot;for&quot;.</extracomment>
        <translation>Schema, mit dem Patch „%1“ in „for“: %2.</translation>
    </message>
    <message>
        <source>Schema: %1.</source>
        <extracomment>%1: in English, such as &quot;pool.max must be at most 100&quot;.</extracomment>
        <translation>Schema: %1.</translation>
    </message>
    <message>
        <source>JSON file</source>
        <extracomment>A format. It keeps comments and white space, unlike the format &quot;JSON&quot;.</extracomment>
        <translation>JSON-Datei</translation>
    </message>
    <message>
        <source>Plain text</source>
        <extracomment>A format: any text.</extracomment>
        <translation>Reiner Text</translation>
    </message>
    <message>
        <source>Nesoi reads YAML 1.2. Programs that read YAML 1.1, such as Spring and PyYAML, get another value. Write strings in quotes, and numbers as plain decimals.</source>
        <translation>Nesoi liest YAML 1.2. Programme, die YAML 1.1 lesen, etwa Spring und PyYAML, erhalten einen anderen Wert. Schreiben Sie Zeichenketten in Anführungszeichen und Zahlen als einfache Dezimalzahlen.</translation>
    </message>
    <message>
        <source>Nesoi and YAML 1.2 read %1, but programs that read YAML 1.1, such as Spring and PyYAML, get %2. Write strings in quotes, and numbers as plain decimals.</source>
        <extracomment>%1, %2: two values, such as 10 and 8.</extracomment>
        <translation>Nesoi und YAML 1.2 lesen %1, aber Programme, die YAML 1.1 lesen, etwa Spring und PyYAML, erhalten %2. Schreiben Sie Zeichenketten in Anführungszeichen und Zahlen als einfache Dezimalzahlen.</translation>
    </message>
    <message>
        <source>A word that begins with “!” is a tag, so Nesoi reads null, and PyYAML refuses the file. Put the value in quotes.</source>
        <translation>Ein Wort, das mit „!“ beginnt, ist ein Tag. Deshalb liest Nesoi null, und PyYAML verweigert die Datei. Setzen Sie den Wert in Anführungszeichen.</translation>
    </message>
    <message>
        <source>This “---” adds an empty document. Nesoi reads a list of documents, but Spring ignores the empty one. Remove the line.</source>
        <translation>Dieses „---“ fügt ein leeres Dokument hinzu. Nesoi liest eine Liste von Dokumenten, aber Spring ignoriert das leere. Entfernen Sie die Zeile.</translation>
    </message>
    <message>
        <source>Spring can limit the document that begins here to a profile, but Nesoi always reads it. Use a separate application for each profile.</source>
        <translation>Spring kann das hier beginnende Dokument auf ein Profil beschränken, aber Nesoi liest es immer. Verwenden Sie für jedes Profil eine eigene Anwendung.</translation>
    </message>
    <message>
        <source>Nesoi reads one key with dots, so the schema&apos;s rules for that path do not apply. Spring reads nested keys. Write them nested.</source>
        <translation>Nesoi liest einen einzigen Schlüssel mit Punkten, deshalb greifen die Regeln des Schemas für diesen Pfad nicht. Spring liest verschachtelte Schlüssel. Schreiben Sie sie verschachtelt.</translation>
    </message>
    <message>
        <source>Nesoi cuts the comment from this value, but systemd and Python&apos;s configparser keep it. Move the comment to a line of its own.</source>
        <translation>Nesoi schneidet den Kommentar von diesem Wert ab, aber systemd und der configparser von Python behalten ihn. Setzen Sie den Kommentar in eine eigene Zeile.</translation>
    </message>
    <message>
        <source>Nesoi keeps the “#” in this value, but the dotenv of Node.js ends the value there. Put the value in quotes.</source>
        <translation>Nesoi behält das „#“ in diesem Wert, aber für dotenv von Node.js endet der Wert dort. Setzen Sie den Wert in Anführungszeichen.</translation>
    </message>
    <message>
        <source>Nesoi keeps the backticks around this value, but the dotenv of Node.js removes them. Use quotes instead.</source>
        <translation>Nesoi behält die Backticks um diesen Wert, aber dotenv von Node.js entfernt sie. Verwenden Sie stattdessen Anführungszeichen.</translation>
    </message>
    <message>
        <source>Nesoi reads only this value of the key. Other programs also read the one in line %L1, or refuse the file.</source>
        <translation>Nesoi liest nur diesen Wert des Schlüssels. Andere Programme lesen auch den in Zeile %L1 oder verweigern die Datei.</translation>
    </message>
    <message>
        <source>Nesoi merges this section with the one in line %L1. Other programs keep them apart, or refuse the file.</source>
        <translation>Nesoi führt diesen Abschnitt mit dem in Zeile %L1 zusammen. Andere Programme halten sie getrennt oder verweigern die Datei.</translation>
    </message>
    <message>
        <source>Nesoi keeps the backslash at the end of this line, but systemd continues the value in the next line. Write the value in one line.</source>
        <translation>Nesoi behält den Backslash am Ende dieser Zeile, aber systemd setzt den Wert in der nächsten Zeile fort. Schreiben Sie den Wert in eine Zeile.</translation>
    </message>
    <message>
        <source>This line has a no-break space (U+00A0). It looks like a space, but Nesoi reads it as a part of the key or the value. Replace it with a space.</source>
        <translation>Diese Zeile enthält ein geschütztes Leerzeichen (U+00A0). Es sieht aus wie ein Leerzeichen, aber Nesoi liest es als Teil des Schlüssels oder des Werts. Ersetzen Sie es durch ein Leerzeichen.</translation>
    </message>
    <message>
        <source>Nesoi reads this file as Unicode, but Java programs may read it as Latin-1. Write the characters outside of ASCII as \uXXXX.</source>
        <translation>Nesoi liest diese Datei als Unicode, aber Java-Programme lesen sie möglicherweise als Latin-1. Schreiben Sie die Zeichen außerhalb von ASCII als \uXXXX.</translation>
    </message>
    <message>
        <source>Nesoi skips the byte order mark of this file, but Java, Python&apos;s configparser and shells read it as text. Store the file without it.</source>
        <translation>Nesoi überspringt die Byte-Order-Mark dieser Datei, aber Java, der configparser von Python und Shells lesen sie als Text. Speichern Sie die Datei ohne sie.</translation>
    </message>
    <message>
        <source>Further places of this kind: %L1.</source>
        <translation>Weitere Stellen dieser Art: %L1.</translation>
    </message>
    <message>
        <source>This change removes all keys of the configuration.</source>
        <translation>Diese Änderung entfernt alle Schlüssel der Konfiguration.</translation>
    </message>
</context>
<context>
    <name>HookTexts</name>
    <message>
        <source>The last attempt timed out.</source>
        <translation>Beim letzten Mal kam nicht rechtzeitig eine Antwort.</translation>
    </message>
    <message>
        <source>The last attempt could not reach the receiver.</source>
        <translation>Beim letzten Mal war der Empfänger nicht erreichbar.</translation>
    </message>
    <message>
        <source>In the last attempt, the TLS connection failed or was not trusted.</source>
        <translation>Beim letzten Mal ist die TLS-Verbindung gescheitert, oder sie war nicht vertrauenswürdig.</translation>
    </message>
    <message>
        <source>In the last attempt, the node was not allowed to send to this address.</source>
        <extracomment>The operators of a node decide where it may send notifications.</extracomment>
        <translation>Beim letzten Mal durfte der Knoten nicht dorthin senden.</translation>
    </message>
    <message>
        <source>The last response had status %1.</source>
        <extracomment>%1: an HTTP status, such as 503.</extracomment>
        <translation>Die letzte Antwort hatte den Status %1.</translation>
    </message>
    <message>
        <source>The next attempt is about to start.</source>
        <translation>Der nächste Versuch steht unmittelbar bevor.</translation>
    </message>
    <message>
        <source>Next attempt in %1.</source>
        <extracomment>When a notification is sent again. %1: a duration, such as &quot;8 s&quot;.</extracomment>
        <translation>Nächster Versuch in %1.</translation>
    </message>
    <message>
        <source>Idle</source>
        <extracomment>State of a web-hook, as a title: nothing has been delivered to it yet.</extracomment>
        <translation>Im Leerlauf</translation>
    </message>
    <message>
        <source>Healthy</source>
        <extracomment>State of a web-hook, as a title.</extracomment>
        <translation>In Ordnung</translation>
    </message>
    <message>
        <source>Last Attempt Failed</source>
        <extracomment>State of a web-hook, as a title: a test was not received, and there is nothing else to send.</extracomment>
        <translation>Letzter Versuch fehlgeschlagen</translation>
    </message>
    <message>
        <source>Retrying</source>
        <extracomment>State of a web-hook, as a title: the last delivery failed and will be repeated.</extracomment>
        <translation>Wird wiederholt</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>State of a web-hook, as a title: deliveries have failed, and nothing is sent until there is a new change.</extracomment>
        <translation>Schlägt fehl</translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Title if the state of a web-hook is unknown.</extracomment>
        <translation>Zustellungen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln attempt(s) in a row have failed.</source>
        <extracomment>How many deliveries to a web-hook have failed in a row.</extracomment>
        <translation>
            <numerusform>%Ln Versuch ist fehlgeschlagen.</numerusform>
            <numerusform>%Ln Versuche in Folge sind fehlgeschlagen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing has been sent to this web-hook yet.</source>
        <translation>Es wurde noch nichts gesendet.</translation>
    </message>
    <message>
        <source>The last notification was received %1.</source>
        <comment>%1 is how long ago</comment>
        <translation>Die letzte Benachrichtigung wurde %1 empfangen.</translation>
    </message>
    <message>
        <source>No notification is pending.</source>
        <translation>Es steht nichts zum Senden an.</translation>
    </message>
    <message>
        <source>Deliveries have stopped until %1 changes or a test succeeds.</source>
        <extracomment>%1: the resource that a web-hook watches, such as &quot;/app/shop&quot;.</extracomment>
        <translation>Die Zustellung ruht, bis sich %1 ändert oder ein Test ankommt.</translation>
    </message>
    <message>
        <source>The last attempt sent nothing, because the leader could not write to its disk.</source>
        <translation>Beim letzten Mal wurde nichts gesendet, weil der Leader nicht auf seinen Datenträger schreiben konnte.</translation>
    </message>
    <message>
        <source>Redirects are not followed. Enter the new address of the receiver.</source>
        <translation>Der Knoten folgt keinen Weiterleitungen. Geben Sie die neue Adresse des Empfängers ein.</translation>
    </message>
    <message>
        <source>The receiver requires a signature or a password. Compare the secret with the one that the receiver uses, or add a user and a password to the address.</source>
        <translation>Der Empfänger verlangt eine Signatur oder ein Passwort. Vergleichen Sie das Secret mit dem des Empfängers, oder ergänzen Sie in der Adresse Benutzer und Passwort.</translation>
    </message>
    <message>
        <source>The receiver responds, but not at this address. Correct the path in the address.</source>
        <translation>Der Empfänger antwortet, aber nicht unter dieser Adresse. Korrigieren Sie den Pfad in der Adresse.</translation>
    </message>
    <message>
        <source>The receiver was reached, but reported an error. Check its response below, and its log.</source>
        <translation>Der Empfänger wurde erreicht, hatte aber ein Problem. Sehen Sie sich seine Antwort unten und sein Log an.</translation>
    </message>
    <message>
        <source>The receiver must respond first and do slow work afterwards. If it already does, a firewall may be dropping the requests.</source>
        <translation>Der Empfänger muss zuerst antworten und langsame Arbeiten danach erledigen. Ist er schnell, verwirft vielleicht eine Firewall die Anfragen.</translation>
    </message>
    <message>
        <source>Check that the receiver is running, that the host and port in its address are correct, and that no firewall blocks the nodes from reaching it.</source>
        <translation>Prüfen Sie, ob der Empfänger läuft, ob Host und Port in seiner Adresse stimmen und ob keine Firewall zwischen ihm und den Knoten steht.</translation>
    </message>
    <message>
        <source>The receiver needs a certificate for its host name, issued by a CA that the nodes trust.</source>
        <translation>Der Empfänger braucht ein Zertifikat für seinen Hostnamen, ausgestellt von einer Zertifizierungsstelle, der die Knoten vertrauen.</translation>
    </message>
    <message>
        <source>Choose another receiver, or allow this one with the --hook-allow option of the nodes.</source>
        <translation>Wählen Sie einen anderen Empfänger, oder erlauben Sie diesen mit der Option --hook-allow der Knoten.</translation>
    </message>
    <message>
        <source>Free up space on the leader&apos;s disk. See its log for details.</source>
        <translation>Schaffen Sie Platz auf dem Datenträger des Leaders. Mehr dazu steht in seinem Log.</translation>
    </message>
</context>
<context>
    <name>SecretDialog</name>
    <message>
        <source>New Token</source>
        <translation>Neues Token</translation>
    </message>
    <message>
        <source>Copy the token %1 now. It will not be shown again.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>Kopieren Sie das Token %1 jetzt. Es wird nie wieder angezeigt.</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>&amp;Kopieren und schließen</translation>
    </message>
    <message>
        <source>The file was not saved: %1. Try again, or copy the token.</source>
        <extracomment>%1: the reason.</extracomment>
        <translation>Die Datei wurde nicht gespeichert: %1. Versuchen Sie es erneut, oder kopieren Sie das Token.</translation>
    </message>
    <message>
        <source>Only you can read the saved file. Use it with this command:</source>
        <translation>Nur Sie können die gespeicherte Datei lesen. Verwenden Sie sie mit diesem Befehl:</translation>
    </message>
    <message>
        <source>The file has no CA, so clients must already trust the nodes.</source>
        <translation>Die Datei enthält keine CA, daher müssen Clients den Knoten bereits vertrauen.</translation>
    </message>
    <message>
        <source>&amp;Save as Context File…</source>
        <translation>Als Kontextdatei &amp;speichern…</translation>
    </message>
</context>
<context>
    <name>main</name>
    <message>
        <source>Console of Nesoi, the configuration and service discovery server.</source>
        <translation>Konsole von Nesoi, dem Server für Konfiguration und Service-Discovery.</translation>
    </message>
    <message>
        <source>Connects to the cluster that these nodes belong to; one is enough.</source>
        <extracomment>Help text of the option --connect.</extracomment>
        <translation>Verbindet mit dem Cluster, zu dem diese Knoten gehören; einer genügt.</translation>
    </message>
    <message>
        <source>ADDRESS[,ADDRESS…]</source>
        <extracomment>Placeholder for the value of the option --connect.</extracomment>
        <translation>ADRESSE[,ADRESSE…]</translation>
    </message>
    <message>
        <source>Unexpected argument “%1”. See --help.</source>
        <extracomment>%1 is an unexpected argument on the command line.</extracomment>
        <translation>Unerwartetes Argument „%1“. Siehe --help.</translation>
    </message>
</context>
<context>
    <name>nesoi::Age</name>
    <message>
        <source>just now</source>
        <translation>gerade eben</translation>
    </message>
    <message numerus="yes">
        <source>%n s ago</source>
        <extracomment>How long ago something happened. Keep it short: it is shown in a table column.</extracomment>
        <translation>
            <numerusform>vor %n s</numerusform>
            <numerusform>vor %n s</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n min ago</source>
        <translation>
            <numerusform>vor %n min</numerusform>
            <numerusform>vor %n min</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n h ago</source>
        <translation>
            <numerusform>vor %n h</numerusform>
            <numerusform>vor %n h</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) ago</source>
        <translation>
            <numerusform>vor %n Tag</numerusform>
            <numerusform>vor %n Tagen</numerusform>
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
        <translation>Der Knoten antwortete %1 (%2).</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationList</name>
    <message>
        <source>Applications</source>
        <translation>Anwendungen</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Nach Namen filtern</translation>
    </message>
    <message>
        <source>New Application…</source>
        <translation>Neue Anwendung…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>%Ln Anwendung</numerusform>
            <numerusform>%Ln Anwendungen</numerusform>
        </translation>
    </message>
    <message>
        <source>No applications yet</source>
        <translation>Noch keine Anwendungen</translation>
    </message>
    <message>
        <source>An application has a name, and a configuration that its programs read and watch.</source>
        <translation>Eine Anwendung hat einen Namen und eine Konfiguration, die ihre Programme lesen und überwachen.</translation>
    </message>
    <message>
        <source>The filter searches only names. A name must contain all the words.</source>
        <translation>Nur Namen werden durchsucht; jeder muss alle Wörter enthalten.</translation>
    </message>
    <message>
        <source>Reading applications…</source>
        <translation>Anwendungen werden gelesen…</translation>
    </message>
    <message>
        <source>Applications appear as soon as a node can be reached.</source>
        <translation>Anwendungen erscheinen, sobald ein Knoten antwortet.</translation>
    </message>
    <message>
        <source>Only Failing</source>
        <translation>Nur fehlerhafte</translation>
    </message>
    <message>
        <source>No application is known to be failing</source>
        <translation>Es ist keine fehlerhafte Anwendung bekannt</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationModel</name>
    <message>
        <source>Name</source>
        <extracomment>Title of a column: the name of an application.</extracomment>
        <translation>Name</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when it was last changed.</extracomment>
        <translation>Aktualisiert</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>Instanzen</translation>
    </message>
    <message>
        <source>How many instances serve with the application.</source>
        <translation>Wie viele Instanzen mit der Anwendung in Betrieb sind.</translation>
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
        <translation>Anwendungen</translation>
    </message>
    <message>
        <source>&amp;New Application…</source>
        <translation>&amp;Neue Anwendung…</translation>
    </message>
    <message>
        <source>Show Its &amp;Web-hooks</source>
        <translation>Zugehörige &amp;Web-Hooks zeigen</translation>
    </message>
    <message>
        <source>No application selected</source>
        <translation>Keine Anwendung ausgewählt</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>Wählen Sie eine in der Liste, um sie zu sehen und zu bearbeiten.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s) selected</source>
        <translation>
            <numerusform>%Ln Anwendung ausgewählt</numerusform>
            <numerusform>%Ln Anwendungen ausgewählt</numerusform>
        </translation>
    </message>
    <message>
        <source>New &amp;Token for This Application…</source>
        <translation>Neues T&amp;oken für diese Anwendung…</translation>
    </message>
    <message>
        <source>Delete Schema…</source>
        <translation>Schema löschen…</translation>
    </message>
</context>
<context>
    <name>nesoi::BannerView</name>
    <message>
        <source>Note</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Done</source>
        <extracomment>Read out by screen readers before a message about a success.</extracomment>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Warning</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Error</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>Read out by screen readers. %1 is a word such as &quot;Error&quot;, %2 the message.</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Dismiss (Esc)</source>
        <extracomment>Tool tip of the button that closes a message.</extracomment>
        <translation>Ausblenden (Esc)</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Ausblenden</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more message(s)</source>
        <extracomment>Button in a message: shows the next of the hidden ones.</extracomment>
        <translation>
            <numerusform>%Ln weitere Meldung</numerusform>
            <numerusform>%Ln weitere Meldungen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSearchBar</name>
    <message>
        <source>Time range</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>Beliebige Zeit</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>Heute</translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation>Gestern</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Letzte 7 Tage</translation>
    </message>
    <message>
        <source>Start of the time range</source>
        <translation>Beginn des Zeitraums</translation>
    </message>
    <message>
        <source>End of the time range</source>
        <translation>Ende des Zeitraums</translation>
    </message>
    <message>
        <source>Filter by any word, or like this: %1</source>
        <extracomment>%1: an example of a filter.</extracomment>
        <translation>Nach beliebigem Wort filtern oder so: %1</translation>
    </message>
    <message>
        <source>Filter by path, author, key or reason</source>
        <translation>Nach Pfad, Autor, Schlüssel oder Grund filtern</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSet</name>
    <message>
        <source>Order of the keys</source>
        <translation>Reihenfolge der Schlüssel</translation>
    </message>
    <message>
        <source>Order in %1</source>
        <translation>Reihenfolge in %1</translation>
    </message>
    <message>
        <source>The whole resource</source>
        <translation>Die ganze Ressource</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>This choice makes line %L1 of the file invalid. Choose the changes around that line together.</source>
        <translation>Mit dieser Auswahl ist Zeile %L1 der Datei ungültig. Wählen Sie die Änderungen um diese Zeile gemeinsam aus.</translation>
    </message>
    <message>
        <source>This choice is not valid: %1</source>
        <translation>Diese Auswahl ist ungültig: %1</translation>
    </message>
    <message>
        <source>Line %L1</source>
        <translation>Zeile %L1</translation>
    </message>
    <message>
        <source>%1 (differs from the file)</source>
        <extracomment>%1: a key such as &quot;config.pool.max&quot;.</extracomment>
        <translation>%1 (weicht von der Datei ab)</translation>
    </message>
    <message>
        <source>This choice makes the file invalid. Choose adjacent changes together.</source>
        <translation>Mit dieser Auswahl ist die Datei ungültig. Wählen Sie benachbarte Änderungen gemeinsam aus.</translation>
    </message>
    <message>
        <source>The format of the file cannot hold the chosen value of “%1”. Leave out that change, or choose the change of the file, too.</source>
        <translation>Das Format der Datei kann den gewählten Wert von „%1“ nicht darstellen. Lassen Sie diese Änderung weg, oder wählen Sie auch die Änderung der Datei aus.</translation>
    </message>
    <message>
        <source>This choice has a character that the file&apos;s encoding, Latin-1, cannot represent. Leave out that change, or choose the change of the encoding, too.</source>
        <translation>Diese Auswahl enthält ein Zeichen, das es in der Kodierung der Datei, Latin-1, nicht gibt. Lassen Sie diese Änderung weg, oder wählen Sie auch die Änderung der Kodierung aus.</translation>
    </message>
    <message>
        <source>The file sets “%1” several times, so it is not clear which line to change. Leave out that change, and edit the file.</source>
        <translation>Die Datei setzt „%1“ mehrmals, deshalb ist unklar, welche Zeile zu ändern ist. Lassen Sie diese Änderung weg, und bearbeiten Sie die Datei.</translation>
    </message>
    <message>
        <source>A YAML anchor shares the value of “%1” with other keys. Choose their changes together.</source>
        <translation>Ein YAML-Anker teilt den Wert von „%1“ mit anderen Schlüsseln. Wählen Sie deren Änderungen gemeinsam aus.</translation>
    </message>
    <message>
        <source>This choice adds or removes only a part of a document of the file. Choose the changes around its line “---” together.</source>
        <translation>Diese Auswahl fügt ein Dokument der Datei nur teilweise hinzu oder entfernt es nur teilweise. Wählen Sie die Änderungen um seine Zeile „---“ gemeinsam aus.</translation>
    </message>
    <message>
        <source>The layout of the file leaves no place for the chosen value of “%1”. Choose all changes of the file, or edit it.</source>
        <translation>Das Layout der Datei lässt keinen Platz für den gewählten Wert von „%1“. Wählen Sie alle Änderungen der Datei aus, oder bearbeiten Sie sie.</translation>
    </message>
    <message>
        <source>Comments, order and layout</source>
        <extracomment>A change of a file that changes no value.</extracomment>
        <translation>Kommentare, Reihenfolge und Layout</translation>
    </message>
    <message>
        <source>Create the resource</source>
        <translation>Ressource anlegen</translation>
    </message>
    <message>
        <source>All patches</source>
        <translation>Alle Patches</translation>
    </message>
    <message>
        <source>Patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>Patch für %1</translation>
    </message>
    <message>
        <source>%1 (patch for %2)</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. %2: name of a host or a label.</extracomment>
        <translation>%1 (Patch für %2)</translation>
    </message>
    <message>
        <source>Versions of secrets</source>
        <translation>Versionen der Secrets</translation>
    </message>
    <message>
        <source>%1 (not in the configuration)</source>
        <extracomment>A key that is in the document of an application, but not in its configuration.</extracomment>
        <translation>%1 (nicht in der Konfiguration)</translation>
    </message>
    <message>
        <source>Spelling of the patches</source>
        <translation>Schreibweise der Patches</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeView</name>
    <message>
        <source>secret</source>
        <extracomment>A note on a change: it has a password or a key.</extracomment>
        <translation>Secret</translation>
    </message>
    <message>
        <source>for some hosts</source>
        <extracomment>A note on a change: it only applies to certain hosts.</extracomment>
        <translation>für bestimmte Hosts</translation>
    </message>
    <message>
        <source>List of changes</source>
        <translation>Liste der Änderungen</translation>
    </message>
    <message>
        <source>Choose &amp;All Changes</source>
        <translation>&amp;Alle Änderungen auswählen</translation>
    </message>
    <message>
        <source>Choose &amp;No Change</source>
        <translation>&amp;Keine Änderung auswählen</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes are chosen.</source>
        <translation>%L1 von %L2 Änderungen ausgewählt.</translation>
    </message>
    <message>
        <source>left out before</source>
        <extracomment>A note on a change: the user has cleared its checkbox in an earlier review.</extracomment>
        <translation>zuvor ausgelassen</translation>
    </message>
    <message>
        <source>Key</source>
        <extracomment>Title of a column with the keys of a configuration.</extracomment>
        <translation>Schlüssel</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangesPage</name>
    <message>
        <source>Then</source>
        <translation>Damals</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Jetzt</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>&amp;Compare With Now…</source>
        <extracomment>Button: asks for an earlier point in time.</extracomment>
        <translation>Mit jetzt &amp;vergleichen…</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Unterschied</translation>
    </message>
    <message>
        <source>What this change did</source>
        <translation>Was diese Änderung bewirkt hat</translation>
    </message>
    <message>
        <source>What is different now</source>
        <translation>Was jetzt anders ist</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges a change that was lost with the current version.</extracomment>
        <translation>&amp;Zusammenführen…</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Brings an old version back.</extracomment>
        <translation>&amp;Wiederherstellen…</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Exportieren</translation>
    </message>
    <message>
        <source>JSON Lines (*.jsonl)</source>
        <extracomment>Kinds of files. &quot;JSON Lines&quot; is the name of a format.</extracomment>
        <translation>JSON Lines (*.jsonl)</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>Text (*.txt)</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 konnte nicht geschrieben werden</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) were exported</source>
        <translation>
            <numerusform>%Ln Änderung wurde exportiert</numerusform>
            <numerusform>%Ln Änderungen wurden exportiert</numerusform>
        </translation>
    </message>
    <message>
        <source>The list is paused and does not show new changes.</source>
        <translation>Die Liste ist angehalten und zeigt keine neuen Änderungen.</translation>
    </message>
    <message>
        <source>Who changed what. Select two versions of a resource to compare them, or several changes to undo them.</source>
        <translation>Wer was geändert hat. Wählen Sie zwei Versionen einer Ressource aus, um sie zu vergleichen, oder mehrere Änderungen, um sie rückgängig zu machen.</translation>
    </message>
    <message>
        <source>Con&amp;tinue</source>
        <extracomment>Button: the list no longer follows changes.</extracomment>
        <translation>&amp;Fortsetzen</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pausieren</translation>
    </message>
    <message>
        <source>Restores this version. Shows the difference before anything is sent.</source>
        <translation>Stellt diese Version wieder her. Zeigt den Unterschied, bevor etwas gesendet wird.</translation>
    </message>
    <message>
        <source>&amp;Undo…</source>
        <extracomment>Undoes the selected changes.</extracomment>
        <translation>&amp;Rückgängig machen…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xportieren…</translation>
    </message>
    <message>
        <source>Some selected changes will not be undone, because later changes to the same resource are not selected.</source>
        <translation>Einige ausgewählte Änderungen werden nicht rückgängig gemacht, weil spätere Änderungen derselben Ressource nicht ausgewählt sind.</translation>
    </message>
    <message>
        <source>Writes the listed changes to a file, including older ones</source>
        <translation>Schreibt die aufgelisteten Änderungen in eine Datei, auch die älteren</translation>
    </message>
    <message>
        <source>&amp;Load All</source>
        <extracomment>Button: reads the whole history.</extracomment>
        <translation>A&amp;lle laden</translation>
    </message>
    <message>
        <source>Show h&amp;osts</source>
        <translation>H&amp;osts zeigen</translation>
    </message>
    <message>
        <source>Each instance updates its host record when it gets a new configuration</source>
        <translation>Jede Instanz ändert ihren Host, wenn sie eine neue Konfiguration erhält</translation>
    </message>
    <message>
        <source>State at</source>
        <extracomment>Label before a date and a time.</extracomment>
        <translation>Stand vom</translation>
    </message>
    <message>
        <source>The history no longer has that change</source>
        <translation>Diese Änderung ist nicht mehr im Verlauf</translation>
    </message>
    <message>
        <source>Compare an earlier state with now</source>
        <translation>Früheren Stand mit dem jetzigen vergleichen</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleichen</translation>
    </message>
    <message>
        <source>Lists what was different at an earlier time, and lets you restore it</source>
        <translation>Zeigt, was zu einem früheren Zeitpunkt anders war, und kann es wiederherstellen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) selected</source>
        <translation>
            <numerusform>%Ln Änderung ausgewählt</numerusform>
            <numerusform>%Ln Änderungen ausgewählt</numerusform>
        </translation>
    </message>
    <message>
        <source>A change on another node has overwritten this one.</source>
        <translation>Eine Änderung auf einem anderen Knoten hat diese überschrieben.</translation>
    </message>
    <message>
        <source>Apply &amp;Again…</source>
        <extracomment>Button: repeats a change that another one has overwritten.</extracomment>
        <translation>Erneut &amp;anwenden…</translation>
    </message>
    <message>
        <source>Undoes the selected changes, and keeps the later ones. Shows the differences before anything is sent.</source>
        <translation>Macht die ausgewählten Änderungen rückgängig und behält die späteren. Zeigt die Unterschiede, bevor etwas gesendet wird.</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterClient</name>
    <message>
        <source>Cannot reach any node of the cluster.</source>
        <translation>Kein Knoten des Clusters ist erreichbar.</translation>
    </message>
    <message>
        <source>%1 responds, but it is not a Nesoi node.</source>
        <translation>%1 antwortet, ist aber kein Nesoi-Knoten.</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster, “%2”.</source>
        <translation>%1 gehört zu einem anderen Cluster, „%2“.</translation>
    </message>
    <message>
        <source>No address of a node is known.</source>
        <translation>Es ist keine Adresse eines Knotens bekannt.</translation>
    </message>
    <message>
        <source>The connection to the node was lost before it responded.</source>
        <translation>Die Verbindung zum Knoten brach ab, bevor er geantwortet hat.</translation>
    </message>
    <message>
        <source>Nothing was sent, because the connection is read-only.</source>
        <translation>Nichts wurde gesendet, weil die Verbindung schreibgeschützt ist.</translation>
    </message>
    <message>
        <source>%1 is cut off from the majority of its cluster.</source>
        <extracomment>%1 is the address of a node, which cannot reach more than half of the members.</extracomment>
        <translation>%1 ist von der Mehrheit seines Clusters abgeschnitten.</translation>
    </message>
    <message>
        <source>%1 may have outdated data.</source>
        <extracomment>%1 is the address of a node.</extracomment>
        <translation>%1 hat möglicherweise veraltete Daten.</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterMap</name>
    <message>
        <source>Map of the cluster</source>
        <translation>Karte des Clusters</translation>
    </message>
    <message>
        <source>Offline. This was the state %1 ago.</source>
        <extracomment>%1 is a duration, such as &quot;3 minutes&quot;</extracomment>
        <translation>Offline. So war es vor %1.</translation>
    </message>
    <message>
        <source>The table below lists the same nodes.</source>
        <translation>Die Tabelle darunter enthält dieselben Knoten.</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <extracomment>Button of a map</extracomment>
        <translation>Vergrößern</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <extracomment>Button of a map</extracomment>
        <translation>Verkleinern</translation>
    </message>
    <message>
        <source>Show all nodes</source>
        <extracomment>Button of a map</extracomment>
        <translation>Alle Knoten zeigen</translation>
    </message>
</context>
<context>
    <name>nesoi::CommandPalette</name>
    <message>
        <source>Command palette</source>
        <translation>Befehlspalette</translation>
    </message>
    <message>
        <source>Find an application, a service, a command…</source>
        <translation>Anwendung, Dienst oder Befehl suchen…</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>Treffer</translation>
    </message>
    <message>
        <source>No matches. Try fewer letters.</source>
        <extracomment>Shown in the command palette if no command and no resource matches the text.</extracomment>
        <translation>Keine Treffer. Versuchen Sie es mit weniger Buchstaben.</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareDialog</name>
    <message>
        <source>Differences: %1 of %2 are shown. Equal: %3.</source>
        <translation>Unterschiede: %1 von %2 werden gezeigt. Gleich: %3.</translation>
    </message>
    <message>
        <source>Comparing…</source>
        <translation>Vergleiche…</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>Verbinde mit %1…</translation>
    </message>
    <message>
        <source>only in %1</source>
        <extracomment>A resource exists only there. %1: name of a cluster or a file, or a time.</extracomment>
        <translation>nur in %1</translation>
    </message>
    <message>
        <source>different</source>
        <extracomment>A resource exists in two clusters, but with different contents.</extracomment>
        <translation>unterschiedlich</translation>
    </message>
    <message>
        <source>All differences</source>
        <translation>Alle Unterschiede</translation>
    </message>
    <message>
        <source>Copy to %1</source>
        <extracomment>Title of a dialog. %1: name of a cluster.</extracomment>
        <translation>Nach %1 kopieren</translation>
    </message>
    <message>
        <source>Compare %1 With %2</source>
        <extracomment>Title of a dialog. Both are names of clusters or files, or times.</extracomment>
        <translation>%1 mit %2 vergleichen</translation>
    </message>
    <message>
        <source>Which differences are shown</source>
        <translation>Welche Unterschiede gezeigt werden</translation>
    </message>
    <message>
        <source>Filter by path</source>
        <translation>Nach Pfad filtern</translation>
    </message>
    <message>
        <source>&amp;Hosts</source>
        <translation>&amp;Hosts</translation>
    </message>
    <message>
        <source>The hosts of two clusters always differ</source>
        <translation>Die Hosts zweier Cluster unterscheiden sich immer</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Ressource</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Unterschied</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Unterschiede</translation>
    </message>
    <message>
        <source>Copy to %1…</source>
        <translation>Nach %1 kopieren…</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>Diese Verbindung ist schreibgeschützt</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent</source>
        <translation>Zeigt den Unterschied, bevor etwas gesendet wird</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Schließen</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>Die Datei ist unvollständig: Ihr Feld „gaps“ nennt, was fehlt.</translation>
    </message>
    <message>
        <source>%1 could not be read. %2</source>
        <extracomment>%1: name of a cluster or a file, or a time. %2: a sentence.</extracomment>
        <translation>%1 konnte nicht gelesen werden. %2</translation>
    </message>
    <message>
        <source>Restore %1 to Its State at %2</source>
        <extracomment>Title of a dialog. %1: name of a cluster. %2: a time.</extracomment>
        <translation>Stand vom %2 in %1 wiederherstellen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) restored in %1</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>%Ln Ressource in %1 wiederhergestellt</numerusform>
            <numerusform>%Ln Ressourcen in %1 wiederhergestellt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) copied to %1</source>
        <translation>
            <numerusform>%Ln Ressource nach %1 kopiert</numerusform>
            <numerusform>%Ln Ressourcen nach %1 kopiert</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. The “Undo” button is in the main window.</source>
        <extracomment>%1: what was done.</extracomment>
        <translation>%1. Die Schaltfläche „Rückgängig“ ist im Hauptfenster.</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Button: brings back the earlier versions of the selected resources.</extracomment>
        <translation>&amp;Wiederherstellen…</translation>
    </message>
    <message>
        <source>Not compared, because you may read them on only one side: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>Nicht verglichen, weil Sie sie nur auf einer Seite lesen dürfen: %1</translation>
    </message>
    <message>
        <source>%1 does not exist.</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>%1 existiert nicht.</translation>
    </message>
    <message>
        <source>Differences: %L1. Schemas and web-hooks are not compared.</source>
        <translation>Unterschiede: %L1. Schemas und Web-Hooks werden nicht verglichen.</translation>
    </message>
    <message>
        <source>The chosen keys were copied to %1</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>Die gewählten Schlüssel wurden nach %1 kopiert</translation>
    </message>
    <message>
        <source>&amp;Try Again</source>
        <translation>&amp;Erneut versuchen</translation>
    </message>
    <message>
        <source>Cannot reach %1</source>
        <extracomment>%1: name of a cluster, or address of a node.</extracomment>
        <translation>%1 ist nicht erreichbar</translation>
    </message>
    <message>
        <source>Nothing was compared</source>
        <translation>Es wurde nichts verglichen</translation>
    </message>
    <message>
        <source>Schemas and web-hooks are not compared.</source>
        <translation>Schemas und Web-Hooks werden nicht verglichen.</translation>
    </message>
    <message>
        <source>Tokens, policies, secrets and rollouts are not compared.</source>
        <translation>Token, Richtlinien, Secrets und Rollouts werden nicht verglichen.</translation>
    </message>
    <message>
        <source>The two applications are equal</source>
        <translation>Die beiden Anwendungen sind gleich</translation>
    </message>
    <message>
        <source>No difference matches the filters</source>
        <translation>Kein Unterschied passt zu den Filtern</translation>
    </message>
    <message>
        <source>No differences, but not everything could be compared</source>
        <translation>Keine Unterschiede, aber nicht alles ließ sich vergleichen</translation>
    </message>
    <message>
        <source>Only the hosts differ</source>
        <translation>Nur die Hosts unterscheiden sich</translation>
    </message>
    <message>
        <source>No application matches %1 or %2</source>
        <extracomment>Both are patterns for names, such as staging-*.</extracomment>
        <translation>Keine Anwendung passt zu %1 oder %2</translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln pair(s) of applications</source>
        <translation>
            <numerusform>Gleich: %Ln Anwendungspaar</numerusform>
            <numerusform>Gleich: %Ln Anwendungspaare</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each node</source>
        <translation>
            <numerusform>Gleich: %Ln Ressource auf jedem Knoten</numerusform>
            <numerusform>Gleich: %Ln Ressourcen auf jedem Knoten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each side</source>
        <translation>
            <numerusform>Gleich: %Ln Ressource auf jeder Seite</numerusform>
            <numerusform>Gleich: %Ln Ressourcen auf jeder Seite</numerusform>
        </translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Nach Namen filtern</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Anwendung</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareWithDialog</name>
    <message>
        <source>Compare With a File</source>
        <translation>Mit einer Datei vergleichen</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Compare %1 With</source>
        <extracomment>Title of a dialog. %1: name of a cluster or an application. The user then chooses another one.</extracomment>
        <translation>%1 vergleichen mit</translation>
    </message>
    <message>
        <source>&amp;Saved connection, or address of a node</source>
        <translation>&amp;Gespeicherte Verbindung oder Adresse eines Knotens</translation>
    </message>
    <message>
        <source>&amp;File…</source>
        <extracomment>Button: compares the cluster with an exported file.</extracomment>
        <translation>&amp;Datei…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>&amp;Compare</source>
        <translation>&amp;Vergleichen</translation>
    </message>
    <message>
        <source>&amp;Application</source>
        <translation>A&amp;nwendung</translation>
    </message>
    <message>
        <source>Each pattern must be a valid name with exactly one *.</source>
        <translation>Jedes Muster muss ein gültiger Name mit genau einem * sein.</translation>
    </message>
    <message>
        <source>The two patterns must differ.</source>
        <translation>Die beiden Muster müssen verschieden sein.</translation>
    </message>
    <message>
        <source>&amp;Pairs of applications in this cluster</source>
        <translation>Anwendungs&amp;paare in diesem Cluster</translation>
    </message>
    <message>
        <source>Pattern for the left side</source>
        <translation>Muster für die linke Seite</translation>
    </message>
    <message>
        <source>Pattern for the right side</source>
        <translation>Muster für die rechte Seite</translation>
    </message>
    <message>
        <source>The * stands for the part of the name that both applications of a pair share.</source>
        <translation>Das * steht für den Teil des Namens, den beide Anwendungen eines Paars gemeinsam haben.</translation>
    </message>
</context>
<context>
    <name>nesoi::Comparisons</name>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 konnte nicht gelesen werden</translation>
    </message>
</context>
<context>
    <name>nesoi::ConfigEditor</name>
    <message>
        <source>The stored file does not match these values, which are what programs receive. To change them, first choose a format below. Doing so replaces the file.</source>
        <translation>Die gespeicherte Datei weicht von diesen Werten ab, die Programme erhalten. Um sie zu ändern, wählen Sie zuerst unten ein Format. Dabei wird die Datei ersetzt.</translation>
    </message>
    <message>
        <source>The configuration cannot be shown. Fix the error on the “Document” tab first.</source>
        <translation>Die Konfiguration kann nicht angezeigt werden. Korrigieren Sie zuerst den Text im Tab „Dokument“.</translation>
    </message>
    <message>
        <source>Format</source>
        <extracomment>Of a configuration, such as YAML.</extracomment>
        <translation>Format</translation>
    </message>
    <message>
        <source>With “JSON”, only the values are stored. All other formats store the text as a file, with its comments.</source>
        <translation>Mit „JSON“ werden nur die Werte gespeichert. Alle anderen Formate speichern den Text als Datei, samt Kommentaren.</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>The configuration has an error. To fix it, show the file for all instances.</source>
        <translation>Die Konfiguration enthält einen Fehler. Um ihn zu beheben, zeigen Sie die Datei für alle Instanzen an.</translation>
    </message>
</context>
<context>
    <name>nesoi::Connection</name>
    <message>
        <source>“%1” is not an address. Addresses look like 10.0.0.1:6553, node1:6553 or [::1]:6553.</source>
        <extracomment>%1 is the text that the user entered.</extracomment>
        <translation>„%1“ ist keine Adresse. Adressen sehen so aus: 10.0.0.1:6553, node1:6553 oder [::1]:6553.</translation>
    </message>
    <message>
        <source>The port in “%1” must be from 1 to 65535.</source>
        <translation>Der Port in „%1“ muss zwischen 1 und 65535 liegen.</translation>
    </message>
    <message>
        <source>Enter the address of at least one node.</source>
        <translation>Geben Sie die Adresse mindestens eines Knotens an.</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionBand</name>
    <message>
        <source>Read-only: the console changes nothing here</source>
        <translation>Schreibgeschützt: die Konsole ändert hier nichts</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionChip</name>
    <message>
        <source>Not connected</source>
        <translation>Nicht verbunden</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Verbinde…</translation>
    </message>
    <message>
        <source>Connected</source>
        <translation>Verbunden</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>Offline</translation>
    </message>
    <message>
        <source>Last node: %1</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Letzter Knoten: %1</translation>
    </message>
    <message>
        <source>Node: %1</source>
        <translation>Knoten: %1</translation>
    </message>
    <message>
        <source>Click to choose another connection.</source>
        <translation>Klicken, um eine andere Verbindung zu wählen.</translation>
    </message>
    <message>
        <source>Sign-in needed</source>
        <translation>Anmeldung nötig</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionControl</name>
    <message>
        <source>Now connected to %1, because %2 no longer responds.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>Jetzt mit %1 verbunden, weil %2 nicht mehr antwortet.</translation>
    </message>
    <message>
        <source>Now connected to %1 instead of %2.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>Jetzt mit %1 statt mit %2 verbunden.</translation>
    </message>
    <message>
        <source>This node&apos;s data may be out of date, and your changes will reach the other nodes only later.</source>
        <translation>Die Daten dieses Knotens sind möglicherweise veraltet, und Änderungen erreichen die anderen Knoten erst später.</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more.</source>
        <translation>Der Cluster akzeptiert Ihr Token nicht mehr.</translation>
    </message>
    <message>
        <source>Sign in to see its data.</source>
        <translation>Melden Sie sich an, um seine Daten zu sehen.</translation>
    </message>
    <message>
        <source>The node accepts only HTTPS.</source>
        <translation>Der Knoten akzeptiert nur HTTPS.</translation>
    </message>
    <message>
        <source>Its disk refuses writes, or it is catching up with the other nodes.</source>
        <translation>Sein Datenträger nimmt keine Schreibzugriffe an, oder er holt gerade den Stand der anderen Knoten nach.</translation>
    </message>
    <message>
        <source>%1 could not be imported</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>%1 konnte nicht importiert werden</translation>
    </message>
    <message>
        <source>Cannot check whether the context file is for this cluster</source>
        <translation>Es lässt sich nicht prüfen, ob die Kontextdatei zu diesem Cluster gehört</translation>
    </message>
    <message>
        <source>Your token has expired.</source>
        <translation>Ihr Token ist abgelaufen.</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionDialog</name>
    <message>
        <source>New connection</source>
        <extracomment>Entry in the list of connections that has no name and no address yet.</extracomment>
        <translation>Neue Verbindung</translation>
    </message>
    <message>
        <source>Last used: %1</source>
        <translation>Zuletzt verwendet: %1</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Saved connections</source>
        <translation>Gespeicherte Verbindungen</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <extracomment>Button: adds a connection.</extracomment>
        <translation>&amp;Hinzufügen</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <extracomment>Button: removes a connection from the list.</extracomment>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <extracomment>Name of a connection.</extracomment>
        <translation>&amp;Name</translation>
    </message>
    <message>
        <source>Such as “Production”; may be empty</source>
        <translation>Etwa „Produktion“; darf leer sein</translation>
    </message>
    <message>
        <source>A&amp;ddresses of nodes</source>
        <translation>A&amp;dressen von Knoten</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>&amp;Verbinden</translation>
    </message>
    <message>
        <source>C&amp;olour of the window</source>
        <extracomment>The colour that marks a connection.</extracomment>
        <translation>&amp;Farbe des Fensters</translation>
    </message>
    <message>
        <source>None</source>
        <extracomment>No colour.</extracomment>
        <translation>Keine</translation>
    </message>
    <message>
        <source>Red</source>
        <translation>Rot</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>Orange</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>Grün</translation>
    </message>
    <message>
        <source>Blue</source>
        <translation>Blau</translation>
    </message>
    <message>
        <source>Connect in New &amp;Window</source>
        <extracomment>Button: connects to a cluster in a new window.</extracomment>
        <translation>In neuem Fenster ver&amp;binden</translation>
    </message>
    <message>
        <source>Read-on&amp;ly: the console changes nothing in this cluster</source>
        <translation>Sch&amp;reibgeschützt: die Konsole ändert in diesem Cluster nichts</translation>
    </message>
    <message>
        <source>Also deletes the saved token of the connection.</source>
        <translation>Löscht auch das gespeicherte Token der Verbindung.</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>&amp;Anmelden…</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>Ab&amp;melden</translation>
    </message>
    <message>
        <source>One is enough: the console saves the addresses of the other nodes, and uses them while this one is down.</source>
        <translation>Eine genügt: Die Konsole speichert die Adressen der anderen Knoten und verwendet sie, solange dieser nicht erreichbar ist.</translation>
    </message>
</context>
<context>
    <name>nesoi::Connector</name>
    <message>
        <source>Unknown Certificate</source>
        <translation>Unbekanntes Zertifikat</translation>
    </message>
    <message>
        <source>This computer does not trust the certificate of the node.</source>
        <translation>Dieser Computer vertraut dem Zertifikat des Knotens nicht.</translation>
    </message>
    <message>
        <source>%1

Accept the certificate only if it has the same SHA-256 fingerprint on the node:
%2

To see the fingerprint, run this command on the node:
openssl x509 -noout -fingerprint -sha256 -in FILE</source>
        <extracomment>%1: the reason. %2: 32 numbers. The command stays as it is.</extracomment>
        <translation>%1

Akzeptieren Sie das Zertifikat nur, wenn sein SHA-256-Fingerabdruck auf dem Knoten derselbe ist:
%2

Dort zeigt ihn dieser Befehl:
openssl x509 -noout -fingerprint -sha256 -in FILE</translation>
    </message>
    <message>
        <source>Accept Certificate</source>
        <translation>Zertifikat akzeptieren</translation>
    </message>
    <message>
        <source>The provider has sent no refresh token, so you must sign in again when the ID token expires.</source>
        <translation>Der Anbieter hat kein Refresh-Token gesendet. Wenn das ID-Token abläuft, müssen Sie sich daher erneut anmelden.</translation>
    </message>
</context>
<context>
    <name>nesoi::Console</name>
    <message>
        <source>Search for “%1” in contents</source>
        <extracomment>Entry of the command palette: searches the contents of all resources for the text that was typed.</extracomment>
        <translation>„%1“ in Inhalten suchen</translation>
    </message>
    <message>
        <source>Unsent changes will be lost if the console exits</source>
        <translation>Nicht gesendete Änderungen gehen verloren, wenn die Konsole beendet wird</translation>
    </message>
    <message>
        <source>Unsent changes from an earlier session were restored</source>
        <translation>Nicht gesendete Änderungen aus einer früheren Sitzung wurden wiederhergestellt</translation>
    </message>
    <message>
        <source>Show</source>
        <extracomment>Button: opens the first resource that has unsent changes.</extracomment>
        <translation>Zeigen</translation>
    </message>
    <message numerus="yes">
        <source>Reading the cluster&apos;s data: %Ln resource(s) so far…</source>
        <extracomment>The total number of resources is not known.</extracomment>
        <translation>
            <numerusform>Lese den Inhalt des Clusters: bisher %Ln Ressource…</numerusform>
            <numerusform>Lese den Inhalt des Clusters: bisher %Ln Ressourcen…</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>Zu %1 gehen</translation>
    </message>
</context>
<context>
    <name>nesoi::ContextImport</name>
    <message>
        <source>Import a Context File</source>
        <translation>Kontextdatei importieren</translation>
    </message>
    <message>
        <source>The file is too large to be a context file.</source>
        <translation>Die Datei ist zu groß für eine Kontextdatei.</translation>
    </message>
    <message>
        <source>This is not a valid context file: %1. Choose the admin.context from nesoid --init, or ask your administrator for a new file.</source>
        <extracomment>%1 is an English phrase, such as &quot;it is empty&quot;. The command and the file name stay as they are.</extracomment>
        <translation>Dies ist keine gültige Kontextdatei: %1. Wählen Sie admin.context von nesoid --init, oder bitten Sie Ihren Administrator um eine neue Datei.</translation>
    </message>
    <message>
        <source>The certificate in the file is damaged. Ask your administrator for a new file.</source>
        <translation>Das Zertifikat in der Datei ist beschädigt. Bitten Sie Ihren Administrator um eine neue Datei.</translation>
    </message>
    <message>
        <source>The token in the file is damaged. Ask your administrator for a new file.</source>
        <translation>Das Token in der Datei ist beschädigt. Bitten Sie Ihren Administrator um eine neue Datei.</translation>
    </message>
    <message numerus="yes">
        <source>The file names %Ln node(s):</source>
        <extracomment>The addresses follow.</extracomment>
        <translation>
            <numerusform>Die Datei nennt %Ln Knoten:</numerusform>
            <numerusform>Die Datei nennt %Ln Knoten:</numerusform>
        </translation>
    </message>
    <message>
        <source>This replaces the token and the CA of the connection “%1”.</source>
        <translation>Dies ersetzt das Token und die CA der Verbindung „%1“.</translation>
    </message>
    <message>
        <source>All users of this computer can read the token in this file. Delete the file after the import.</source>
        <translation>Alle Benutzer dieses Computers können das Token in dieser Datei lesen. Löschen Sie die Datei nach dem Import.</translation>
    </message>
    <message>
        <source>The file has no token, so you may have to sign in.</source>
        <translation>Die Datei enthält kein Token. Sie müssen sich eventuell anmelden.</translation>
    </message>
    <message>
        <source>Import and Connect</source>
        <translation>Importieren und verbinden</translation>
    </message>
    <message>
        <source>Name of the connection, such as Production</source>
        <translation>Name der Verbindung, etwa Produktion</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyLinkAction</name>
    <message>
        <source>The link was copied: %1</source>
        <translation>Der Link wurde kopiert: %1</translation>
    </message>
    <message>
        <source>Copy Link</source>
        <extracomment>Copies the address of what the console shows, for a web browser.</extracomment>
        <translation>Link kopieren</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyPlan</name>
    <message>
        <source>Tick the keys that you want to copy. All others stay as they are.</source>
        <translation>Wählen Sie die Schlüssel, die Sie kopieren möchten. Alle anderen bleiben unverändert.</translation>
    </message>
</context>
<context>
    <name>nesoi::CreateDialog</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>„%1“ gibt es schon. Wählen Sie einen anderen Namen.</translation>
    </message>
    <message>
        <source>It was not created. %1</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>Das Anlegen ist fehlgeschlagen. %1</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>C&amp;reate</source>
        <extracomment>Button: creates the resource on the node.</extracomment>
        <translation>&amp;Anlegen</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>Ihre Eingaben verwerfen?</translation>
    </message>
    <message>
        <source>&amp;Open File…</source>
        <translation>Datei ö&amp;ffnen…</translation>
    </message>
    <message>
        <source>It is not known whether it was created. %1 It is safe to try again.</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>Es ist nicht bekannt, ob das Anlegen gelungen ist. %1 Sie können es gefahrlos erneut versuchen.</translation>
    </message>
</context>
<context>
    <name>nesoi::CredentialStore</name>
    <message>
        <source>No keyring is available, so the token was saved as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>Es ist kein Schlüsselbund verfügbar, deshalb wurde das Token im Klartext in %1 gespeichert.</translation>
    </message>
    <message>
        <source>The token was not saved: no keyring is available, and %1 can’t be written.</source>
        <translation>Das Token wurde nicht gespeichert: Es ist kein Schlüsselbund verfügbar, und %1 ist nicht beschreibbar.</translation>
    </message>
    <message>
        <source>The token could not be deleted from %1. Delete it there.</source>
        <translation>Das Token konnte nicht aus %1 gelöscht werden. Löschen Sie es dort.</translation>
    </message>
    <message>
        <source>The keyring did not delete the token. Delete the entry “%1” there.</source>
        <translation>Der Schlüsselbund hat das Token nicht gelöscht. Löschen Sie dort den Eintrag „%1“.</translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveriesPane</name>
    <message>
        <source>The test was received</source>
        <extracomment>Result of testing a web-hook.</extracomment>
        <translation>Der Test wurde empfangen</translation>
    </message>
    <message>
        <source>Status %1 after %2.</source>
        <extracomment>Response to a web-hook. %1 is an HTTP status, such as 200, %2 a duration, such as &quot;3 ms&quot;.</extracomment>
        <translation>Status %1 nach %2.</translation>
    </message>
    <message>
        <source>The test was not received: %1</source>
        <extracomment>Result of testing a web-hook. %1: &quot;refused&quot;, &quot;timeout&quot;, …</extracomment>
        <translation>Der Test wurde nicht empfangen: %1</translation>
    </message>
    <message>
        <source>It took %1.</source>
        <extracomment>Duration of a delivery. %1: such as &quot;3 ms&quot;.</extracomment>
        <translation>Dauer: %1.</translation>
    </message>
    <message>
        <source>Response: “%1”</source>
        <extracomment>%1: the beginning of the response to a web-hook.</extracomment>
        <translation>Die Antwort: „%1“</translation>
    </message>
    <message>
        <source>The test may not have been sent</source>
        <translation>Der Test wurde möglicherweise nicht gesendet</translation>
    </message>
    <message>
        <source>Sending…</source>
        <extracomment>Button while a test is being sent to a web-hook.</extracomment>
        <translation>Sende…</translation>
    </message>
    <message>
        <source>Send a &amp;Test</source>
        <extracomment>Sends a test notification to a web-hook, to see whether the receiver accepts it.</extracomment>
        <translation>Test &amp;senden</translation>
    </message>
    <message>
        <source>The last deliveries could not be read. %1</source>
        <translation>Die letzten Zustellungen konnten nicht gelesen werden. %1</translation>
    </message>
    <message>
        <source>Reading the last deliveries…</source>
        <translation>Lese die letzten Zustellungen…</translation>
    </message>
    <message>
        <source>Nothing was sent recently. Send a test to see whether the receiver responds.</source>
        <translation>In letzter Zeit wurde nichts gesendet. Senden Sie einen Test, um zu sehen, ob der Empfänger antwortet.</translation>
    </message>
    <message>
        <source>There is no response to show.</source>
        <extracomment>The response to a web-hook has no content.</extracomment>
        <translation>Es gibt keine Antwort anzuzeigen.</translation>
    </message>
    <message>
        <source>Sends a notification with the event “test” now (%1)</source>
        <translation>Sendet jetzt eine Benachrichtigung mit dem Ereignis „test“ (%1)</translation>
    </message>
    <message>
        <source>Last deliveries</source>
        <translation>Letzte Zustellungen</translation>
    </message>
    <message>
        <source>The receiver&apos;s response</source>
        <translation>Antwort des Empfängers</translation>
    </message>
    <message>
        <source>The node&apos;s response is not a list of deliveries.</source>
        <translation>Die Antwort des Knotens ist keine Liste von Zustellungen.</translation>
    </message>
    <message>
        <source>The node&apos;s response does not describe a delivery.</source>
        <translation>Die Antwort des Knotens ist keine Zustellung.</translation>
    </message>
    <message numerus="yes">
        <source>Nodes keep only the last %Ln attempt(s).</source>
        <translation>
            <numerusform>Knoten speichern nur %Ln Versuch, den letzten.</numerusform>
            <numerusform>Knoten speichern nur die letzten %Ln Versuche.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveryFields</name>
    <message>
        <source>Roll out step by step</source>
        <translation>Schrittweise ausrollen</translation>
    </message>
    <message>
        <source>Allow an untested change</source>
        <translation>Ungetestete Änderung erlauben</translation>
    </message>
    <message>
        <source>Emergency: bypass the policy</source>
        <translation>Notfall: Richtlinie umgehen</translation>
    </message>
    <message>
        <source>Canary instances get the change first. If an instance fails, the cluster rolls the change back.</source>
        <translation>Zuerst erhalten die Canary-Instanzen die Änderung. Schlägt sie bei einer Instanz fehl, rollt der Cluster sie zurück.</translation>
    </message>
    <message>
        <source>Stores the change if no instance can try it. Approvals are still required.</source>
        <translation>Speichert die Änderung, wenn keine Instanz sie testen kann. Genehmigungen sind weiterhin nötig.</translation>
    </message>
    <message>
        <source>Only for administrators, and for those that the policy names.</source>
        <translation>Nur für Administratoren und für die in der Richtlinie Genannten.</translation>
    </message>
    <message>
        <source>Urgent rollout</source>
        <translation>Dringender Rollout</translation>
    </message>
    <message>
        <source>Needs no approval, but keeps the canary and the rollback.</source>
        <translation>Braucht keine Genehmigung, behält aber Canary und Rollback.</translation>
    </message>
    <message>
        <source>Shows or hides the options of the rollout.</source>
        <translation>Blendet die Optionen des Rollouts ein oder aus.</translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveryModel</name>
    <message>
        <source>test</source>
        <extracomment>Why a web-hook was notified: a user asked for a test.</extracomment>
        <translation>Test</translation>
    </message>
    <message>
        <source>change</source>
        <translation>Änderung</translation>
    </message>
    <message>
        <source>Sent</source>
        <extracomment>Title of a column: when a notification was sent to a web-hook.</extracomment>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>Outcome</source>
        <extracomment>Title of a column: whether a notification was received, and if not, why.</extracomment>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Status</source>
        <extracomment>Title of a column: the HTTP status code of the receiver&apos;s response, such as 200.</extracomment>
        <translation>Status</translation>
    </message>
    <message>
        <source>Duration</source>
        <extracomment>Title of a column: how long a delivery took.</extracomment>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Cause</source>
        <extracomment>Title of a column: why a web-hook was notified: &quot;change&quot; or &quot;test&quot;.</extracomment>
        <translation>Anlass</translation>
    </message>
    <message>
        <source>received</source>
        <extracomment>Outcome of a delivery to a web-hook.</extracomment>
        <translation>empfangen</translation>
    </message>
    <message>
        <source>refused</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver responded, but with an error status.</extracomment>
        <translation>verweigert</translation>
    </message>
    <message>
        <source>timeout</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver did not respond in time.</extracomment>
        <translation>Zeitüberschreitung</translation>
    </message>
    <message>
        <source>unreachable</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver could not be reached.</extracomment>
        <translation>nicht erreichbar</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <extracomment>Outcome of a delivery to a web-hook: the TLS handshake failed, or the certificate is not trusted.</extracomment>
        <translation>TLS fehlgeschlagen</translation>
    </message>
    <message>
        <source>forbidden</source>
        <extracomment>Outcome of a delivery to a web-hook: the settings of the nodes do not allow this address.</extracomment>
        <translation>nicht erlaubt</translation>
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
        <translation>Der Empfänger hat mit Status %1 geantwortet.</translation>
    </message>
    <message>
        <source>The receiver did not respond within %1.</source>
        <extracomment>%1: a duration, such as &quot;10.0 s&quot;.</extracomment>
        <translation>Der Empfänger hat nicht innerhalb von %1 geantwortet.</translation>
    </message>
</context>
<context>
    <name>nesoi::Dialog</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
</context>
<context>
    <name>nesoi::DiffView</name>
    <message>
        <source>&amp;Next Change</source>
        <translation>&amp;Nächste Änderung</translation>
    </message>
    <message>
        <source>&amp;Previous Change</source>
        <translation>&amp;Vorige Änderung</translation>
    </message>
    <message>
        <source>&amp;Side by Side</source>
        <extracomment>Shows the texts before and after a change next to each other, instead of one below the other.</extracomment>
        <translation>Neben&amp;einander</translation>
    </message>
    <message>
        <source>Before</source>
        <extracomment>Title of the text before a change.</extracomment>
        <translation>Vorher</translation>
    </message>
    <message>
        <source>After</source>
        <extracomment>Title of the text after a change.</extracomment>
        <translation>Nachher</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>Nothing has changed.</source>
        <translation>Nichts hat sich geändert.</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) added</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>%n Zeile hinzugefügt</numerusform>
            <numerusform>%n Zeilen hinzugefügt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) removed</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>%n Zeile entfernt</numerusform>
            <numerusform>%n Zeilen entfernt</numerusform>
        </translation>
    </message>
    <message>
        <source>No changes</source>
        <translation>Keine Änderungen</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <extracomment>&quot;3 lines added, 1 line removed&quot;</extracomment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <extracomment>The selected change in a text: &quot;Change 2 of 5&quot;.</extracomment>
        <translation>Änderung %1 von %2</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Secrets zeigen</translation>
    </message>
    <message>
        <source>All lines</source>
        <extracomment>Shows the unchanged lines of a text, too.</extracomment>
        <translation>Alle Zeilen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln unchanged line(s)</source>
        <translation>
            <numerusform>%Ln unveränderte Zeile</numerusform>
            <numerusform>%Ln unveränderte Zeilen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentEditor</name>
    <message>
        <source>Form</source>
        <extracomment>Tab: shows a resource as a form. The other tab shows its JSON text.</extracomment>
        <translation>Formular</translation>
    </message>
    <message>
        <source>Text</source>
        <extracomment>Tab: shows the JSON text of a resource. The other tab shows it as a form.</extracomment>
        <translation>Text</translation>
    </message>
    <message>
        <source>Configuration</source>
        <extracomment>Tab: shows the configuration file of an application.</extracomment>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>Document</source>
        <extracomment>Tab: shows all of an application as JSON.</extracomment>
        <translation>Dokument</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Secrets zeigen</translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentsPage</name>
    <message>
        <source>De&amp;lete…</source>
        <translation>&amp;Löschen…</translation>
    </message>
</context>
<context>
    <name>nesoi::EditMenu</name>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Wiederholen</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>A&amp;usschneiden</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>E&amp;infügen</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>&amp;Alles auswählen</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Bearbeiten</translation>
    </message>
</context>
<context>
    <name>nesoi::EditSession</name>
    <message>
        <source>%1 was not saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 wurde nicht gespeichert</translation>
    </message>
    <message>
        <source>Show it</source>
        <extracomment>Button: shows the resource that could not be saved.</extracomment>
        <translation>Zeigen</translation>
    </message>
    <message>
        <source>What was changed elsewhere in %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Was anderswo in %1 geändert wurde</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Schließen</translation>
    </message>
    <message>
        <source>When you started editing</source>
        <extracomment>Title of the version that the user began to edit.</extracomment>
        <translation>Ausgangsversion</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Title of the version that is stored on the server.</extracomment>
        <translation>Jetzt</translation>
    </message>
    <message>
        <source>It is not known whether %1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Es ist nicht bekannt, ob %1 gespeichert wurde</translation>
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
        <translation>%1, bearbeitet</translation>
    </message>
</context>
<context>
    <name>nesoi::EditorHints</name>
    <message>
        <source>Your text is kept. When you save, you can merge the two versions.</source>
        <translation>Ihr Text bleibt erhalten. Beim Speichern werden beide zum Zusammenführen gezeigt.</translation>
    </message>
    <message>
        <source>This resource was changed elsewhere while you were editing it</source>
        <translation>Diese Ressource wurde anderswo geändert, während Sie sie bearbeitet haben</translation>
    </message>
    <message>
        <source>Changed by %1.</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>Geändert von %1.</translation>
    </message>
    <message>
        <source>Show what changed</source>
        <extracomment>Button: shows the difference between two texts.</extracomment>
        <translation>Änderungen zeigen</translation>
    </message>
    <message>
        <source>Merge…</source>
        <extracomment>Button: merges two texts.</extracomment>
        <translation>Zusammenführen…</translation>
    </message>
    <message>
        <source>Take theirs</source>
        <extracomment>Button: replaces the user&apos;s own text with the one of another user.</extracomment>
        <translation>Fremde nehmen</translation>
    </message>
    <message>
        <source>This application has no schema yet</source>
        <translation>Diese Anwendung hat noch kein Schema</translation>
    </message>
    <message>
        <source>This schema is a proposal, based on the current configuration. After you save it, nodes refuse configurations that violate it.</source>
        <translation>Das ist ein Vorschlag auf Basis der aktuellen Konfiguration. Sobald Sie das Schema speichern, verweigern die Knoten Konfigurationen, die dagegen verstoßen.</translation>
    </message>
    <message>
        <source>This resource was deleted elsewhere</source>
        <translation>Diese Ressource wurde anderswo gelöscht</translation>
    </message>
    <message>
        <source>Create again…</source>
        <translation>Erneut anlegen…</translation>
    </message>
    <message>
        <source>You can read this resource, but not change it</source>
        <translation>Sie können diese Ressource lesen, aber nicht ändern</translation>
    </message>
    <message>
        <source>This connection is read-only. To change that, open File → Connections.</source>
        <translation>Diese Verbindung ist schreibgeschützt. Um das zu ändern, öffnen Sie Datei → Verbindungen.</translation>
    </message>
    <message>
        <source>Your token “%1” has no write permission on %2. Ask an administrator to grant it.</source>
        <extracomment>%1: name of a token, %2: path of a resource.</extracomment>
        <translation>Ihr Token „%1“ hat keine Schreibberechtigung für %2. Bitten Sie einen Administrator darum.</translation>
    </message>
    <message>
        <source>This resource could not be read</source>
        <translation>Diese Ressource konnte nicht gelesen werden</translation>
    </message>
    <message>
        <source>It is not known whether your changes were saved</source>
        <translation>Es ist nicht bekannt, ob Ihre Änderungen gespeichert wurden</translation>
    </message>
    <message>
        <source>Your changes were not saved</source>
        <translation>Ihre Änderungen wurden nicht gespeichert</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>You can create it again with the text that you see here.</source>
        <translation>Sie können sie mit dem hier gezeigten Text erneut anlegen.</translation>
    </message>
    <message>
        <source>This resource does not exist yet. Save it to create it.</source>
        <translation>Diese Ressource existiert noch nicht. Speichern Sie sie, um sie anzulegen.</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportDocument</name>
    <message>
        <source>This is not a Nesoi export file.</source>
        <translation>Das ist keine von Nesoi exportierte Datei.</translation>
    </message>
    <message>
        <source>The file has format version %1, which this console does not support.</source>
        <translation>Die Datei hat die Formatversion %1, die diese Konsole nicht kennt.</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportJob</name>
    <message>
        <source>The connection has changed.</source>
        <translation>Die Verbindung hat sich geändert.</translation>
    </message>
</context>
<context>
    <name>nesoi::FileExchange</name>
    <message>
        <source>Export</source>
        <translation>Exportieren</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kind of file.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>Exportiere…</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>Progress</comment>
        <extracomment>Progress: how many of how many resources.</extracomment>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Nothing was exported</source>
        <translation>Nichts wurde exportiert</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 konnte nicht geschrieben werden</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) were exported</source>
        <translation>
            <numerusform>%Ln Ressource wurde exportiert</numerusform>
            <numerusform>%Ln Ressourcen wurden exportiert</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 konnte nicht gelesen werden</translation>
    </message>
    <message>
        <source>The file is too large to be a Nesoi export.</source>
        <translation>Die Datei ist zu groß für einen Export von Nesoi.</translation>
    </message>
    <message>
        <source>Import %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 importieren</translation>
    </message>
    <message>
        <source>%1 omits resources that were deleted during the export, or that your token does not have permission to read: %2</source>
        <extracomment>%1: name of a file. %2: a list of paths.</extracomment>
        <translation>In %1 fehlt, was inzwischen gelöscht wurde oder was Ihr Token nicht lesen darf: %2</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>Lese %1…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) imported from %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>
            <numerusform>%Ln Ressource aus %1 importiert</numerusform>
            <numerusform>%Ln Ressourcen aus %1 importiert</numerusform>
        </translation>
    </message>
    <message>
        <source>This is a context file. Choose “Import a Context File” in the File menu.</source>
        <translation>Dies ist eine Kontextdatei. Wählen Sie „Kontextdatei importieren“ im Menü Datei.</translation>
    </message>
    <message>
        <source>This is a folder. Store it with “nesoi put /app/NAME/config FOLDER”. You can then edit its files here.</source>
        <translation>Dies ist ein Ordner. Speichern Sie ihn mit „nesoi put /app/NAME/config ORDNER“. Danach können Sie seine Dateien hier bearbeiten.</translation>
    </message>
</context>
<context>
    <name>nesoi::FindBar</name>
    <message>
        <source>Find</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>Suchtext</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>&amp;Groß-/Kleinschreibung</translation>
    </message>
    <message>
        <source>Previous match (Shift+F3)</source>
        <extracomment>Tooltip of a button that goes to the previous match of a search.</extracomment>
        <translation>Voriger Treffer (Umschalt+F3)</translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation>Voriger Treffer</translation>
    </message>
    <message>
        <source>Next match (F3)</source>
        <extracomment>Tooltip of a button that goes to the next match of a search.</extracomment>
        <translation>Nächster Treffer (F3)</translation>
    </message>
    <message>
        <source>Next match</source>
        <translation>Nächster Treffer</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Schließen (Esc)</translation>
    </message>
    <message>
        <source>Close the search</source>
        <translation>Suche schließen</translation>
    </message>
    <message>
        <source>Not found</source>
        <translation>Nicht gefunden</translation>
    </message>
    <message>
        <source>More than %1</source>
        <extracomment>%1 is a large number of matches of a search. There are more.</extracomment>
        <translation>Mehr als %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <extracomment>Which match of a search is selected: &quot;3 of 12&quot;.</extracomment>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Ersetzen durch</translation>
    </message>
    <message>
        <source>Replace</source>
        <extracomment>Button: replaces the selected match of a search.</extracomment>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Replace All</source>
        <translation>Alle ersetzen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln replaced</source>
        <extracomment>How many matches of a search were replaced.</extracomment>
        <translation>
            <numerusform>%Ln ersetzt</numerusform>
            <numerusform>%Ln ersetzt</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::FirstSteps</name>
    <message>
        <source>Store a configuration</source>
        <translation>Eine Konfiguration speichern</translation>
    </message>
    <message>
        <source>Drop a configuration file on this window, or choose one.</source>
        <translation>Ziehen Sie eine Konfigurationsdatei auf dieses Fenster, oder wählen Sie eine aus.</translation>
    </message>
    <message>
        <source>Choose a File…</source>
        <translation>Datei wählen…</translation>
    </message>
    <message>
        <source>Register a service</source>
        <translation>Einen Dienst registrieren</translation>
    </message>
    <message>
        <source>Add its first host here, or let your program register itself.</source>
        <translation>Legen Sie hier seinen ersten Host an, oder lassen Sie Ihr Programm sich selbst registrieren.</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>Neuer Dienst…</translation>
    </message>
    <message>
        <source>Import existing data</source>
        <translation>Vorhandene Daten importieren</translation>
    </message>
    <message>
        <source>Bring in an export of another Nesoi cluster.</source>
        <translation>Übernehmen Sie den Export eines anderen Nesoi-Clusters.</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>Der Befehl wurde kopiert.</translation>
    </message>
    <message>
        <source>Copy the Command</source>
        <translation>Befehl kopieren</translation>
    </message>
</context>
<context>
    <name>nesoi::FolderEditor</name>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>Add File…</source>
        <translation>Datei hinzufügen…</translation>
    </message>
    <message>
        <source>Rename File…</source>
        <translation>Datei umbenennen…</translation>
    </message>
    <message>
        <source>Remove File</source>
        <translation>Datei entfernen</translation>
    </message>
    <message>
        <source>%1 •</source>
        <translation>%1 •</translation>
    </message>
    <message>
        <source>%1, edited</source>
        <translation>%1, bearbeitet</translation>
    </message>
    <message>
        <source>New File</source>
        <translation>Neue Datei</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>%1 umbenennen</translation>
    </message>
    <message>
        <source>The path in the folder, such as sites/shop.conf</source>
        <translation>Der Pfad im Ordner, zum Beispiel sites/shop.conf</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>OK</translation>
    </message>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <translation>„%1“ gibt es schon. Wählen Sie einen anderen Namen.</translation>
    </message>
</context>
<context>
    <name>nesoi::HandOverDialog</name>
    <message>
        <source>Hand over the vote of %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Die Stimme von %1 übergeben?</translation>
    </message>
    <message>
        <source>New voter</source>
        <translation>Neuer stimmberechtigter Knoten</translation>
    </message>
    <message>
        <source>The other voters keep their votes. Checking that they are running takes a few seconds.</source>
        <translation>Die anderen Knoten behalten ihre Stimmen. Die Prüfung, ob sie laufen, dauert einige Sekunden.</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote</source>
        <translation>Stimme über&amp;geben</translation>
    </message>
    <message>
        <source>All running nodes have a vote already. Add a node first.</source>
        <translation>Alle laufenden Knoten haben bereits eine Stimme. Fügen Sie zuerst einen Knoten hinzu.</translation>
    </message>
    <message>
        <source>The voters have changed meanwhile. Close this dialog, and check them.</source>
        <translation>Die stimmberechtigten Knoten haben sich inzwischen geändert. Schließen Sie diesen Dialog, und prüfen Sie sie.</translation>
    </message>
    <message>
        <source>Nothing was changed, because %1 is silent. Check that it is running.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Es wurde nichts geändert, weil sich %1 nicht meldet. Prüfen Sie, ob der Knoten läuft.</translation>
    </message>
    <message>
        <source>The handover has begun. It is complete once no outgoing voter is listed.</source>
        <translation>Die Übergabe hat begonnen. Sie ist abgeschlossen, sobald kein Knoten mehr als „noch stimmberechtigt“ aufgeführt ist.</translation>
    </message>
</context>
<context>
    <name>nesoi::HitModel</name>
    <message>
        <source>Names, tokens and the values that come from a file are not replaced here.</source>
        <translation>Namen, Token und Werte, die aus einer Datei stammen, werden hier nicht ersetzt.</translation>
    </message>
</context>
<context>
    <name>nesoi::HookForm</name>
    <message>
        <source>Address of the receiver</source>
        <translation>Adresse des Empfängers</translation>
    </message>
    <message>
        <source>Nesoi sends a request to this URL after each change.</source>
        <translation>Nesoi sendet nach jeder Änderung eine Anfrage an diese URL.</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>Secret</translation>
    </message>
    <message>
        <source>The receiver uses the secret to verify that a notification comes from Nesoi. Copy a new secret before you save: it will not be shown again.</source>
        <translation>Damit prüft der Empfänger, ob eine Benachrichtigung von Nesoi kommt. Kopieren Sie ein neues Secret vor dem Speichern: es wird nicht noch einmal angezeigt.</translation>
    </message>
    <message>
        <source>Also notify on heartbeats</source>
        <extracomment>Check box of a web-hook. Heartbeats are repeated registrations of a host that change nothing.</extracomment>
        <translation>Auch über Heartbeats benachrichtigen</translation>
    </message>
    <message>
        <source>Hosts that send heartbeats cause a notification every few seconds.</source>
        <translation>Hosts, die Heartbeats senden, lösen alle paar Sekunden eine Benachrichtigung aus.</translation>
    </message>
    <message>
        <source>A program</source>
        <extracomment>The receiver of a web-hook is a program, and not a chat service such as Slack.</extracomment>
        <translation>Ein Programm</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>A chat service gets human-readable messages. Its address is a secret, so only the beginning is shown after you save.</source>
        <translation>Ein Chat erhält Nachrichten für Menschen. Seine Adresse ist ein Secret, daher wird nur ihr Anfang wieder angezeigt.</translation>
    </message>
    <message>
        <source>End each message with a link to the web page</source>
        <extracomment>Check box of a web-hook for a chat.</extracomment>
        <translation>Jede Nachricht mit einem Link zur Webseite beenden</translation>
    </message>
    <message>
        <source>The nodes need the option --public-url for this.</source>
        <translation>Dafür brauchen die Knoten die Option --public-url.</translation>
    </message>
</context>
<context>
    <name>nesoi::HookList</name>
    <message>
        <source>Web-hooks</source>
        <translation>Web-Hooks</translation>
    </message>
    <message>
        <source>Filter by watched resource, name or endpoint</source>
        <translation>Nach überwachter Ressource, Name oder Endpunkt filtern</translation>
    </message>
    <message>
        <source>New Web-hook…</source>
        <translation>Neuer Web-Hook…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s)</source>
        <translation>
            <numerusform>%Ln Web-Hook</numerusform>
            <numerusform>%Ln Web-Hooks</numerusform>
        </translation>
    </message>
    <message>
        <source>No web-hooks yet</source>
        <translation>Noch keine Web-Hooks</translation>
    </message>
    <message>
        <source>A web-hook watches an application or a service. Whenever that changes, Nesoi sends a request to a URL that you choose.</source>
        <translation>Ein Web-Hook überwacht eine Anwendung oder einen Dienst: bei jeder Änderung sendet Nesoi eine Anfrage an eine URL, die Sie wählen.</translation>
    </message>
    <message>
        <source>The filter searches watched resources, names and endpoints. A web-hook must contain all the words.</source>
        <translation>Überwachte Ressourcen, Namen und Endpunkte werden durchsucht; jeder Web-Hook muss alle Wörter enthalten.</translation>
    </message>
    <message>
        <source>Reading web-hooks…</source>
        <translation>Web-Hooks werden gelesen…</translation>
    </message>
    <message>
        <source>Web-hooks appear as soon as a node can be reached.</source>
        <translation>Web-Hooks erscheinen, sobald ein Knoten antwortet.</translation>
    </message>
    <message>
        <source>No web-hook watches %1</source>
        <translation>Kein Web-Hook überwacht %1</translation>
    </message>
    <message>
        <source>Create one, and Nesoi sends a request to a URL of your choice after every change.</source>
        <translation>Legen Sie einen an, und Nesoi sendet bei jeder Änderung eine Anfrage an eine URL, die Sie wählen.</translation>
    </message>
    <message>
        <source>All</source>
        <extracomment>Filter: all web-hooks.</extracomment>
        <translation>Alle</translation>
    </message>
    <message>
        <source>Show the web-hooks of all applications and services</source>
        <translation>Web-Hooks aller Anwendungen und Dienste zeigen</translation>
    </message>
    <message>
        <source>Only for %1</source>
        <extracomment>Filter: only web-hooks that watch %1 (&quot;/app/shop&quot;).</extracomment>
        <translation>Nur für %1</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>Filter: web-hooks whose last deliveries have failed. %1: their number.</extracomment>
        <translation>Schlägt fehl</translation>
    </message>
    <message>
        <source>Failing (%1)</source>
        <translation>Schlägt fehl (%1)</translation>
    </message>
    <message>
        <source>No web-hook is failing</source>
        <translation>Kein Web-Hook schlägt fehl</translation>
    </message>
    <message>
        <source>All receivers accept their notifications.</source>
        <translation>Alle Empfänger nehmen ihre Benachrichtigungen an.</translation>
    </message>
    <message>
        <source>No web-hook is known to be failing</source>
        <translation>Es ist kein fehlschlagender Web-Hook bekannt</translation>
    </message>
</context>
<context>
    <name>nesoi::HookModel</name>
    <message>
        <source>idle</source>
        <extracomment>State of a web-hook: no notification was sent to it yet.</extracomment>
        <translation>im Leerlauf</translation>
    </message>
    <message>
        <source>healthy</source>
        <extracomment>State of a web-hook: the last notification was received.</extracomment>
        <translation>in Ordnung</translation>
    </message>
    <message>
        <source>retrying</source>
        <extracomment>State of a web-hook: the last delivery failed and will be repeated.</extracomment>
        <translation>Neuversuch</translation>
    </message>
    <message>
        <source>failing</source>
        <extracomment>State of a web-hook: deliveries failed for too long, and have stopped.</extracomment>
        <translation>schlägt fehl</translation>
    </message>
    <message>
        <source>Last response: %1.</source>
        <extracomment>Result of the last delivery to a web-hook: %1 is an HTTP status code, such as 503, or a word such as &quot;timeout&quot;.</extracomment>
        <translation>Letzte Antwort: %1.</translation>
    </message>
    <message>
        <source>Next attempt: %1.</source>
        <extracomment>When a delivery to a web-hook will be repeated: %1 is a date and time.</extracomment>
        <translation>Nächster Versuch: %1.</translation>
    </message>
    <message>
        <source>Watches</source>
        <extracomment>Title of a column: the resource that a web-hook watches, &quot;/app/shop&quot;.</extracomment>
        <translation>Überwacht</translation>
    </message>
    <message>
        <source>Web-hook</source>
        <extracomment>Title of a column: the name of a web-hook.</extracomment>
        <translation>Web-Hook</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <extracomment>Title of a column: the URL to which a web-hook&apos;s notifications are sent.</extracomment>
        <translation>Endpunkt</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: the delivery state of a web-hook, such as &quot;healthy&quot; or &quot;retrying&quot;.</extracomment>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Failures</source>
        <extracomment>Title of a column: how many deliveries in a row have failed.</extracomment>
        <translation>Fehlversuche</translation>
    </message>
    <message>
        <source>Last delivery</source>
        <extracomment>Title of a column: when the last notification was sent to a web-hook.</extracomment>
        <translation>Letzte Zustellung</translation>
    </message>
    <message>
        <source>last failed</source>
        <extracomment>State of a web-hook: the last attempt, a test, failed, and no other notification is pending.</extracomment>
        <translation>Fehlversuch</translation>
    </message>
</context>
<context>
    <name>nesoi::HooksPage</name>
    <message>
        <source>Web-hooks</source>
        <translation>Web-Hooks</translation>
    </message>
    <message>
        <source>&amp;New Web-hook…</source>
        <translation>&amp;Neuer Web-Hook…</translation>
    </message>
    <message>
        <source>Show &amp;Watched Resource</source>
        <translation>Überwachte Ress&amp;ource zeigen</translation>
    </message>
    <message>
        <source>No web-hook selected</source>
        <translation>Kein Web-Hook ausgewählt</translation>
    </message>
    <message>
        <source>Choose one in the list to edit it and to see its recent deliveries.</source>
        <translation>Wählen Sie einen in der Liste, um ihn und das zuletzt Gesendete zu sehen und um ihn zu bearbeiten.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) selected</source>
        <translation>
            <numerusform>%Ln Web-Hook ausgewählt</numerusform>
            <numerusform>%Ln Web-Hooks ausgewählt</numerusform>
        </translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Tab: the notifications that were sent to a web-hook.</extracomment>
        <translation>Zustellungen</translation>
    </message>
</context>
<context>
    <name>nesoi::HostForm</name>
    <message>
        <source>Name of the address</source>
        <translation>Name der Adresse</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Add Address</source>
        <translation>Adresse hinzufügen</translation>
    </message>
    <message>
        <source>Remove this address</source>
        <translation>Diese Adresse entfernen</translation>
    </message>
    <message>
        <source>Addresses</source>
        <extracomment>Heading of a list: where other programs reach a host.</extracomment>
        <translation>Adressen</translation>
    </message>
    <message>
        <source>Other programs find the host here. Each address has a name.</source>
        <translation>Hier finden andere Programme den Host. Jede Adresse hat einen Namen.</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>Sekunden</translation>
    </message>
    <message>
        <source>minutes</source>
        <translation>Minuten</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>Stunden</translation>
    </message>
    <message>
        <source>days</source>
        <translation>Tagen</translation>
    </message>
    <message>
        <source>Expire after no heartbeat for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>Läuft ohne Heartbeat ab nach</translation>
    </message>
    <message>
        <source>The host must register again within this time. Otherwise, it counts as expired.</source>
        <translation>Der Host muss sich innerhalb dieser Zeit erneut registrieren. Sonst gilt er als abgelaufen.</translation>
    </message>
    <message>
        <source>Delete after being expired for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>Wird gelöscht, wenn abgelaufen seit</translation>
    </message>
    <message>
        <source>Without this, an expired host stays in the list.</source>
        <translation>Ohne diese Angabe bleibt ein abgelaufener Host in der Liste.</translation>
    </message>
    <message>
        <source>Is the master of the service</source>
        <extracomment>Check box: one host of a service can be its master.</extracomment>
        <translation>Ist der Master des Dienstes</translation>
    </message>
    <message>
        <source>Clients that need exactly one host of the service use this one.</source>
        <translation>Clients, die genau einen Host des Dienstes brauchen, verwenden diesen.</translation>
    </message>
    <message>
        <source>second</source>
        <extracomment>Units of time after the number 1.</extracomment>
        <translation>Sekunde</translation>
    </message>
    <message>
        <source>minute</source>
        <translation>Minute</translation>
    </message>
    <message>
        <source>hour</source>
        <translation>Stunde</translation>
    </message>
    <message>
        <source>day</source>
        <translation>Tag</translation>
    </message>
</context>
<context>
    <name>nesoi::HostList</name>
    <message>
        <source>Hosts of %1</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>Hosts von %1</translation>
    </message>
    <message>
        <source>New Host…</source>
        <translation>Neuer Host…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln Host</numerusform>
            <numerusform>%Ln Hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has no hosts any more</source>
        <translation>%1 hat keine Hosts mehr</translation>
    </message>
    <message>
        <source>%1 has no hosts</source>
        <translation>%1 hat keine Hosts</translation>
    </message>
    <message>
        <source>Reading hosts…</source>
        <translation>Hosts werden gelesen…</translation>
    </message>
    <message>
        <source>Hosts appear as soon as a node can be reached.</source>
        <translation>Hosts erscheinen, sobald ein Knoten antwortet.</translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>Abgelaufene Hosts</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired host(s)</source>
        <translation>
            <numerusform>%Ln abgelaufener Host</numerusform>
            <numerusform>%Ln abgelaufene Hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>No host has expired</source>
        <translation>Kein Host ist abgelaufen</translation>
    </message>
    <message>
        <source>No host has missed its heartbeats.</source>
        <translation>Alle Hosts senden ihre Heartbeats.</translation>
    </message>
    <message>
        <source>Filter by name, label or endpoint</source>
        <translation>Nach Name, Label oder Endpunkt filtern</translation>
    </message>
    <message>
        <source>The filter searches names, labels and endpoints. A host must contain all the words.</source>
        <translation>Namen, Labels und Endpunkte werden durchsucht; jeder Host muss alle Wörter enthalten.</translation>
    </message>
    <message>
        <source>Filter by service, name, label or endpoint</source>
        <translation>Nach Dienst, Name, Label oder Endpunkt filtern</translation>
    </message>
    <message>
        <source>The filter searches services, names, labels and endpoints. A host must contain all the words.</source>
        <translation>Dienste, Namen, Labels und Endpunkte werden durchsucht; jeder Host muss alle Wörter enthalten.</translation>
    </message>
    <message>
        <source>A host appears as soon as a healthy instance registers, or you create one.</source>
        <translation>Ein Host erscheint, sobald sich eine intakte Instanz registriert oder Sie einen anlegen.</translation>
    </message>
</context>
<context>
    <name>nesoi::HostModel</name>
    <message>
        <source>alive</source>
        <extracomment>State of a host: its last heartbeat is within its lifetime (TTL), or it has no lifetime.</extracomment>
        <translation>aktiv</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>abgelaufen</translation>
    </message>
    <message>
        <source>master</source>
        <extracomment>Of a host: it is the master of its service.</extracomment>
        <translation>Master</translation>
    </message>
    <message>
        <source>outdated</source>
        <extracomment>Of a host: it says that it is the master, but another host has said so more recently.</extracomment>
        <translation>veraltet</translation>
    </message>
    <message>
        <source>This host claims to be the master, but another host made that claim later. Clients use the other host.</source>
        <translation>Er bezeichnet sich als Master, aber ein anderer Host tat es später: Clients vertrauen jenem.</translation>
    </message>
    <message>
        <source>Host</source>
        <extracomment>Title of a column: the name of a host of a service.</extracomment>
        <translation>Host</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a host is alive or expired.</extracomment>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Endpoints</source>
        <extracomment>Title of a column: the URLs of a host.</extracomment>
        <translation>Endpunkte</translation>
    </message>
    <message>
        <source>Master</source>
        <extracomment>Title of a column: whether the host is the master.</extracomment>
        <translation>Master</translation>
    </message>
    <message>
        <source>TTL</source>
        <extracomment>Title of a column: how long a host stays alive without a heartbeat (time to live).</extracomment>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when the host was last changed or sent its last heartbeat.</extracomment>
        <translation>Aktualisiert</translation>
    </message>
    <message>
        <source>Configuration</source>
        <extracomment>Title of a column: which versions of which applications a host uses, such as &quot;shop: 3f9c2ab&quot;.</extracomment>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the service to which a host belongs.</extracomment>
        <translation>Dienst</translation>
    </message>
    <message>
        <source>It uses the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>Verwendet %1 in der Version vom %2.</translation>
    </message>
    <message>
        <source>It has refused the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>Hat %1 in der Version vom %2 verweigert.</translation>
    </message>
    <message>
        <source>Labels</source>
        <extracomment>Title of a column: the labels of a host, such as &quot;canary&quot;.</extracomment>
        <translation>Labels</translation>
    </message>
    <message>
        <source>Its --verify command did not accept the change.</source>
        <translation>Der --verify-Befehl hat die Änderung nicht akzeptiert.</translation>
    </message>
    <message>
        <source>Its --verify command refused the change with exit code %1.</source>
        <translation>Der --verify-Befehl verweigert die Änderung mit Exit-Code %1.</translation>
    </message>
    <message>
        <source>Its program cannot be started with the change.</source>
        <translation>Das Programm lässt sich mit der Änderung nicht starten.</translation>
    </message>
    <message>
        <source>Its program exited with code %1 after the change.</source>
        <translation>Das Programm hat sich nach der Änderung mit Exit-Code %1 beendet.</translation>
    </message>
    <message>
        <source>Its health check has failed since the change.</source>
        <extracomment>The health check of an instance.</extracomment>
        <translation>Der Health-Check ist nach der Änderung fehlgeschlagen.</translation>
    </message>
    <message>
        <source>It cannot write the new file.</source>
        <translation>Die Instanz kann die neue Datei nicht schreiben.</translation>
    </message>
    <message>
        <source>Its template cannot be rendered with the change.</source>
        <translation>Die Vorlage der Instanz lässt sich mit der Änderung nicht ausfüllen.</translation>
    </message>
    <message>
        <source>Its --reload or --restart command failed with the change.</source>
        <translation>Der --reload- oder --restart-Befehl ist mit der Änderung fehlgeschlagen.</translation>
    </message>
    <message>
        <source>It expired after the change.</source>
        <translation>Der Host ist nach der Änderung abgelaufen.</translation>
    </message>
    <message>
        <source>It has restarted repeatedly since the change.</source>
        <translation>Die Instanz wurde seit der Änderung immer wieder neu gestartet.</translation>
    </message>
    <message>
        <source>It exited and did not register again in time.</source>
        <translation>Die Instanz wurde beendet und hat sich nicht rechtzeitig neu registriert.</translation>
    </message>
    <message>
        <source>It did not become healthy in time after the change.</source>
        <translation>Die Instanz wurde mit der Änderung nicht rechtzeitig betriebsbereit.</translation>
    </message>
    <message>
        <source>out of service</source>
        <extracomment>State of a host: a user has hidden it from clients, for example to repair it.</extracomment>
        <translation>außer Betrieb</translation>
    </message>
    <message>
        <source>It cannot get a secret, or cannot write it into the file.</source>
        <translation>Die Instanz kann ein Secret nicht abrufen oder nicht in die Datei schreiben.</translation>
    </message>
    <message>
        <source>A metric exceeded its limit: %1</source>
        <extracomment>%1: English text with the name of a metric, its value and its limit.</extracomment>
        <translation>Eine Metrik hat ihren Grenzwert überschritten: %1</translation>
    </message>
    <message>
        <source>A metric had no value: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>Eine Metrik hatte keinen Wert: %1</translation>
    </message>
    <message>
        <source>The change can no longer be stored: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>Die Änderung kann nicht mehr gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Its patches cannot be applied together.</source>
        <translation>Ihre Patches lassen sich nicht zusammen anwenden.</translation>
    </message>
    <message>
        <source>held by the floor</source>
        <extracomment>State of a host: it has expired, but clients still get it, because its service has too few live hosts.</extracomment>
        <translation>von Untergrenze gehalten</translation>
    </message>
    <message>
        <source>A site was lost: %1</source>
        <extracomment>A site is a data centre, for example. %1: English text that names it.</extracomment>
        <translation>Ein Standort ist nicht erreichbar: %1</translation>
    </message>
    <message>
        <source>%1 (refused %2)</source>
        <extracomment>About a host. %1: such as &quot;shop: 3f9c2ab&quot;; %2: the name of a later version.</extracomment>
        <translation>%1 (%2 verweigert)</translation>
    </message>
</context>
<context>
    <name>nesoi::HttpClient</name>
    <message>
        <source>Nothing is listening at %1.</source>
        <translation>Unter %1 antwortet kein Dienst.</translation>
    </message>
    <message>
        <source>Cannot resolve the host name in %1.</source>
        <translation>Der Hostname in %1 kann nicht aufgelöst werden.</translation>
    </message>
    <message>
        <source>%1 cannot be reached.</source>
        <translation>%1 ist nicht erreichbar.</translation>
    </message>
    <message>
        <source>%1 did not respond in time.</source>
        <translation>%1 hat nicht rechtzeitig geantwortet.</translation>
    </message>
    <message>
        <source>The connection to %1 was lost before it responded.</source>
        <translation>Die Verbindung zu %1 brach ab, bevor eine Antwort kam.</translation>
    </message>
    <message>
        <source>The response from %1 is too large.</source>
        <translation>Die Antwort von %1 ist zu groß.</translation>
    </message>
    <message>
        <source>%1 has no certificate that this computer trusts.</source>
        <translation>%1 hat kein Zertifikat, dem dieser Computer vertraut.</translation>
    </message>
    <message>
        <source>The response from %1 (status %2) is not from a Nesoi node. Check the address, and any proxy in front of the node.</source>
        <extracomment>%1 is an address. %2 is an HTTP status code, such as 302.</extracomment>
        <translation>Die Antwort von %1 (Status %2) stammt nicht von einem Nesoi-Knoten. Prüfen Sie die Adresse und einen etwaigen Proxy vor dem Knoten.</translation>
    </message>
</context>
<context>
    <name>nesoi::ImportPlan</name>
    <message>
        <source>Skipped, because they are not applications, schemas, hosts or web-hooks: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>Ausgelassen, weil es keine Anwendungen, Schemas, Hosts oder Web-Hooks sind: %1</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>Die Datei ist unvollständig: Ihr Feld „gaps“ nennt, was fehlt.</translation>
    </message>
    <message>
        <source>“config” does not match the file, so programs will not get the file. In an export, edit the file&apos;s “text” and remove “config”.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>„config“ passt nicht zur Datei, daher erhalten Programme die Datei nicht. Ändern Sie in einem Export deren „text“ und entfernen Sie „config“.</translation>
    </message>
</context>
<context>
    <name>nesoi::InstanceModel</name>
    <message>
        <source>Instance</source>
        <translation>Instanz</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the version of a configuration that an instance runs.</extracomment>
        <translation>Version</translation>
    </message>
    <message>
        <source>Patches</source>
        <extracomment>Title of a column: the entries of the field “for” that apply to an instance.</extracomment>
        <translation>Patches</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Site</source>
        <extracomment>Title of a column: a data centre, for example.</extracomment>
        <translation>Standort</translation>
    </message>
    <message>
        <source>Since %1</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Seit %1</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why an instance has its state or its version.</extracomment>
        <translation>Grund</translation>
    </message>
    <message>
        <source>waiting</source>
        <extracomment>State of an instance: it has no configuration yet.</extracomment>
        <translation>wartet</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>startet</translation>
    </message>
    <message>
        <source>serving</source>
        <extracomment>State of an instance: it is healthy, and gets requests.</extracomment>
        <translation>in Betrieb</translation>
    </message>
    <message>
        <source>unhealthy</source>
        <translation>gestört</translation>
    </message>
    <message>
        <source>restarting</source>
        <translation>startet neu</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>abgestürzt</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
    <message>
        <source>silent</source>
        <extracomment>State of an instance: its heartbeats have stopped.</extracomment>
        <translation>stumm</translation>
    </message>
    <message>
        <source>token refused</source>
        <translation>Token verweigert</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>stored (%1)</source>
        <extracomment>These are about the version of a configuration that an instance runs. %1: its name, such as 3f9c2ab.</extracomment>
        <translation>gespeichert (%1)</translation>
    </message>
    <message>
        <source>unconfirmed (%1)</source>
        <translation>unbestätigt (%1)</translation>
    </message>
    <message>
        <source>trying (%1)</source>
        <translation>testet (%1)</translation>
    </message>
    <message>
        <source>old (%1)</source>
        <translation>veraltet (%1)</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>The version of an instance that has no configuration.</extracomment>
        <translation>keine</translation>
    </message>
    <message>
        <source>Its file is current, but its program was not restarted or signalled.</source>
        <translation>Ihre Datei ist aktuell, aber ihr Programm wurde nicht neu gestartet und hat kein Signal erhalten.</translation>
    </message>
    <message>
        <source>Its token may not read the application.</source>
        <translation>Das Token der Instanz darf die Anwendung nicht lesen.</translation>
    </message>
    <message>
        <source>It is still reading the application.</source>
        <extracomment>These say why an instance has no configuration.</extracomment>
        <translation>Die Instanz liest die Anwendung noch.</translation>
    </message>
    <message>
        <source>The application does not exist.</source>
        <translation>Die Anwendung existiert nicht.</translation>
    </message>
    <message>
        <source>It cannot get a secret.</source>
        <translation>Die Instanz kann ein Secret nicht abrufen.</translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesLine</name>
    <message numerus="yes">
        <source>%1, %Ln refused</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, von %Ln verweigert</numerusform>
            <numerusform>%1, von %Ln verweigert</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln in a rollout</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln in einem Rollout</numerusform>
            <numerusform>%1, %Ln in einem Rollout</numerusform>
        </translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>Keine Instanz ist in Betrieb</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>Zustand und laufende Version unbekannt</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>%L1 von %Ln Instanz in Ordnung</numerusform>
            <numerusform>%L1 von %Ln Instanzen in Ordnung</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1, soweit bekannt</translation>
    </message>
    <message>
        <source>Stored version on %L1 of %L2</source>
        <extracomment>%1 and %2: numbers of instances.</extracomment>
        <translation>Gespeicherte Version auf %L1 von %L2</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln unconfirmed</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln unbestätigt</numerusform>
            <numerusform>%1, %Ln unbestätigt</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesTab</name>
    <message>
        <source>Instances</source>
        <extracomment>Title of a tab: the running copies of an application&apos;s program.</extracomment>
        <translation>Instanzen</translation>
    </message>
    <message>
        <source>Restore Working Version…</source>
        <translation>Intakte Version zurückholen…</translation>
    </message>
    <message>
        <source>Taking turns: %L1 done, %L2 trying, %L3 waiting</source>
        <extracomment>Instances get a change one after the other. %1, %2 and %3: their numbers.</extracomment>
        <translation>Der Reihe nach: %L1 fertig, %L2 im Test, %L3 wartend</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>Dieser Knoten ist zu alt, um Instanzen aufzulisten. Aktualisieren Sie ihn auf Release 0.5.0 oder neuer.</translation>
    </message>
    <message>
        <source>No instance is registered. Start one with: %1</source>
        <extracomment>%1: a command.</extracomment>
        <translation>Keine Instanz ist registriert. Starten Sie eine mit: %1</translation>
    </message>
    <message>
        <source>Hurry…</source>
        <extracomment>Button: gives a change to all instances at once, instead of one after the other.</extracomment>
        <translation>Beschleunigen…</translation>
    </message>
    <message>
        <source>See the Overview for more.</source>
        <extracomment>After the worst problem of an application. “Overview” is a page.</extracomment>
        <translation>Mehr dazu steht in der Übersicht.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln site(s) without a live instance: %1.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>
            <numerusform>An %Ln Standort läuft keine Instanz: %1.</numerusform>
            <numerusform>An %Ln Standorten läuft keine Instanz: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Hide Difference</source>
        <extracomment>Button: shows or hides how two versions of a configuration differ.</extracomment>
        <translation>Unterschied verbergen</translation>
    </message>
    <message>
        <source>Show Difference</source>
        <translation>Unterschied zeigen</translation>
    </message>
    <message>
        <source>This version has failed on its canaries. If it is bad, the whole service will fail.</source>
        <translation>Diese Version ist auf ihren Canary-Instanzen fehlgeschlagen. Ist sie fehlerhaft, fällt der ganze Dienst aus.</translation>
    </message>
</context>
<context>
    <name>nesoi::JsonEditor</name>
    <message>
        <source>F&amp;ormat</source>
        <extracomment>Formats the JSON text with line breaks and indentation.</extracomment>
        <translation>F&amp;ormatieren</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Wiederholen</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>A&amp;usschneiden</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>P&amp;aste</source>
        <translation>E&amp;infügen</translation>
    </message>
    <message>
        <source>F&amp;ind…</source>
        <translation>&amp;Suchen…</translation>
    </message>
    <message>
        <source>Find &amp;Next</source>
        <translation>Wei&amp;tersuchen</translation>
    </message>
    <message>
        <source>Find &amp;Previous</source>
        <translation>&amp;Voriger Treffer</translation>
    </message>
    <message>
        <source>&amp;Go to Line…</source>
        <translation>&amp;Gehe zu Zeile…</translation>
    </message>
    <message>
        <source>Go to &amp;Error</source>
        <extracomment>Goes to the error in the JSON text.</extracomment>
        <translation>Zum F&amp;ehler gehen</translation>
    </message>
    <message>
        <source>Zoom In</source>
        <extracomment>Increases the font size.</extracomment>
        <translation>Vergrößern</translation>
    </message>
    <message>
        <source>Zoom Out</source>
        <translation>Verkleinern</translation>
    </message>
    <message>
        <source>Normal Size</source>
        <extracomment>Resets the font size.</extracomment>
        <translation>Normale Größe</translation>
    </message>
    <message>
        <source>Errors in the text</source>
        <translation>Fehler im Text</translation>
    </message>
    <message>
        <source>Cursor position</source>
        <translation>Cursorposition</translation>
    </message>
    <message>
        <source>JSON text</source>
        <translation>JSON-Text</translation>
    </message>
    <message>
        <source>%1:%2 %3</source>
        <extracomment>The position of an error (line and column) and its description: &quot;3:14 This bracket is never closed.&quot;</extracomment>
        <translation>%1:%2 %3</translation>
    </message>
    <message>
        <source>Go to Line</source>
        <translation>Gehe zu Zeile</translation>
    </message>
    <message>
        <source>Line, from 1 to %1:</source>
        <translation>Zeile, von 1 bis %1:</translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <extracomment>The position of the text cursor.</extracomment>
        <translation>Zeile %1, Spalte %2</translation>
    </message>
    <message>
        <source>Rep&amp;lace…</source>
        <translation>Erset&amp;zen…</translation>
    </message>
    <message>
        <source>&amp;Wrap Lines</source>
        <translation>Zei&amp;lenumbruch</translation>
    </message>
    <message numerus="yes">
        <source>%1 (%Ln more error(s))</source>
        <extracomment>%1: the description of one error.</extracomment>
        <translation>
            <numerusform>%1 (%Ln weiterer Fehler)</numerusform>
            <numerusform>%1 (%Ln weitere Fehler)</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (Warnings: %2)</source>
        <extracomment>%1: the description of one warning. %2: the number of all.</extracomment>
        <translation>%1 (Warnungen: %2)</translation>
    </message>
</context>
<context>
    <name>nesoi::LanguageMenu</name>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Sprache</translation>
    </message>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the language of the desktop.</extracomment>
        <translation>&amp;Wie das System</translation>
    </message>
</context>
<context>
    <name>nesoi::ListPage</name>
    <message>
        <source>This cluster is open to everyone</source>
        <translation>Dieser Cluster steht allen offen</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything, without a token. To protect the cluster, start its nodes with a cluster key. Create the key with nesoid --new-cluster-key FILE.</source>
        <translation>Wer einen Knoten erreicht, darf ohne Token alles lesen und ändern. Um den Cluster zu schützen, starten Sie die Knoten mit einem Clusterschlüssel: nesoid --new-cluster-key FILE erzeugt einen.</translation>
    </message>
    <message>
        <source>The list cannot be shown</source>
        <translation>Die Liste kann nicht angezeigt werden</translation>
    </message>
    <message>
        <source>This page needs release 0.3.0. Upgrade the nodes.</source>
        <translation>Diese Seite braucht Release 0.3.0. Aktualisieren Sie die Knoten.</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>Kein Zugriff</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>Ressourcen werden gelesen…</translation>
    </message>
</context>
<context>
    <name>nesoi::MainWindow</name>
    <message>
        <source>Nesoi Console</source>
        <extracomment>Name of the program, in the title of the window. Do not translate &quot;Nesoi&quot;.</extracomment>
        <translation>Nesoi-Konsole</translation>
    </message>
    <message>
        <source>%1 can&apos;t be reached</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 ist nicht erreichbar</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>Verbinde mit %1…</translation>
    </message>
    <message>
        <source>About Nesoi</source>
        <translation>Über Nesoi</translation>
    </message>
    <message>
        <source>Release %1, with Qt %2</source>
        <extracomment>%1 is this program&apos;s version, %2 that of the Qt library.</extracomment>
        <translation>Version %1, mit Qt %2</translation>
    </message>
    <message>
        <source>Shows and edits what a Nesoi cluster holds: applications and their configuration, services and their hosts, web-hooks. Nesoi is Greek for islands.</source>
        <translation>Zeigt und bearbeitet, was ein Nesoi-Cluster enthält: Anwendungen und ihre Konfiguration, Dienste und ihre Hosts, Web-Hooks. Nesoi ist griechisch für Inseln.</translation>
    </message>
    <message>
        <source>Free software under the Apache License 2.0.</source>
        <translation>Freie Software unter der Apache-Lizenz 2.0.</translation>
    </message>
    <message>
        <source>&amp;Sign In…</source>
        <translation>An&amp;melden…</translation>
    </message>
    <message>
        <source>&amp;Use HTTPS</source>
        <translation>H&amp;TTPS verwenden</translation>
    </message>
    <message>
        <source>%1 needs a token</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 erfordert ein Token</translation>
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
        <translation>Priorität %1</translation>
    </message>
    <message numerus="yes">
        <source>started %n time(s)</source>
        <extracomment>How often a cluster member has been started.</extracomment>
        <translation>
            <numerusform>%n-mal gestartet</numerusform>
            <numerusform>%n-mal gestartet</numerusform>
        </translation>
    </message>
    <message>
        <source>id %1</source>
        <extracomment>Id of a cluster member. %1 is 16 hexadecimal digits.</extracomment>
        <translation>Id %1</translation>
    </message>
    <message>
        <source>No node selected</source>
        <extracomment>Shown instead of the description of a cluster member.</extracomment>
        <translation>Kein Knoten ausgewählt</translation>
    </message>
    <message>
        <source>Choose one on the map or in the table.</source>
        <translation>Wählen Sie eines auf der Karte oder in der Tabelle.</translation>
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
        <translation>Wie weit die Uhr dieses Knotens gegenüber der des Knotens vorgeht, mit dem die Konsole verbunden ist.</translation>
    </message>
    <message>
        <source>Address</source>
        <extracomment>Title of a column: the address of a member of the cluster.</extracomment>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Role</source>
        <extracomment>Title of a column: whether a member is the leader or a voter, and whether the console is connected to it.</extracomment>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a member is alive.</extracomment>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Clock</source>
        <extracomment>Title of a column: how far a member&apos;s clock is ahead.</extracomment>
        <translation>Uhr</translation>
    </message>
    <message>
        <source>Release</source>
        <extracomment>Title of a column: the version of a member&apos;s software.</extracomment>
        <translation>Version</translation>
    </message>
    <message>
        <source>Lag</source>
        <extracomment>Title of a column: whether a member has all changes.</extracomment>
        <translation>Rückstand</translation>
    </message>
    <message>
        <source>A node lags if it has not compared its data with another node for a minute.</source>
        <translation>Ein Knoten ist im Rückstand, wenn er seine Daten eine Minute lang mit keinem anderen verglichen hat.</translation>
    </message>
    <message>
        <source>Memory</source>
        <extracomment>Title of a column: how much memory a member uses.</extracomment>
        <translation>Arbeitsspeicher</translation>
    </message>
    <message>
        <source>unknown</source>
        <extracomment>Of the memory or the number of resources of a member.</extracomment>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Resources</source>
        <extracomment>Title of a column: how many resources a member stores.</extracomment>
        <translation>Ressourcen</translation>
    </message>
    <message>
        <source>Applications, schemas, web-hooks, hosts, and the marks of hosts that are out of service.</source>
        <translation>Anwendungen, Schemas, Web-Hooks, Hosts und die Markierungen von Hosts, die außer Betrieb sind.</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberTexts</name>
    <message>
        <source>alive</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>aktiv</translation>
    </message>
    <message>
        <source>suspect</source>
        <extracomment>State of a member of the cluster: it has sent nothing for longer than usual</extracomment>
        <translation>verdächtig</translation>
    </message>
    <message>
        <source>dead</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>ausgefallen</translation>
    </message>
    <message>
        <source>left</source>
        <extracomment>State of a member of the cluster: it has shut down and left the cluster</extracomment>
        <translation>abgemeldet</translation>
    </message>
    <message>
        <source>leader</source>
        <extracomment>Mark of the leader of the cluster</extracomment>
        <translation>Leader</translation>
    </message>
    <message>
        <source>connected here</source>
        <extracomment>Mark of the member to which this program is connected</extracomment>
        <translation>hier verbunden</translation>
    </message>
    <message numerus="yes">
        <source>%Ln second(s)</source>
        <translation>
            <numerusform>%Ln Sekunde</numerusform>
            <numerusform>%Ln Sekunden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln minute(s)</source>
        <translation>
            <numerusform>%Ln Minute</numerusform>
            <numerusform>%Ln Minuten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln hour(s)</source>
        <translation>
            <numerusform>%Ln Stunde</numerusform>
            <numerusform>%Ln Stunden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <translation>
            <numerusform>%Ln Tag</numerusform>
            <numerusform>%Ln Tagen</numerusform>
        </translation>
    </message>
    <message>
        <source>lags by %1 s</source>
        <extracomment>Of a member of the cluster: it may lack changes since then; %1 is a number of seconds. Must be as short as possible.</extracomment>
        <translation>%1 s zurück</translation>
    </message>
    <message>
        <source>lag unknown</source>
        <extracomment>Of a member of the cluster: it is not known whether it has all changes. Must be as short as possible.</extracomment>
        <translation>Rückstand unbekannt</translation>
    </message>
    <message>
        <source>up to date</source>
        <extracomment>Of a member of the cluster: it has all changes. Must be as short as possible.</extracomment>
        <translation>aktuell</translation>
    </message>
    <message>
        <source>voter</source>
        <extracomment>Mark of a node that counts towards the majority</extracomment>
        <translation>stimmberechtigt</translation>
    </message>
    <message>
        <source>outgoing voter</source>
        <extracomment>Mark of a node that counts towards the majority until the change of the voters is complete</extracomment>
        <translation>noch stimmberechtigt</translation>
    </message>
    <message>
        <source>The last change of the voters is not complete. Keep the former voters running.</source>
        <translation>Der letzte Wechsel der stimmberechtigten Knoten ist nicht abgeschlossen. Lassen Sie die bisherigen weiterlaufen.</translation>
    </message>
    <message>
        <source>No voters are declared, so all nodes that have not left count towards the majority.</source>
        <translation>Es sind keine stimmberechtigten Knoten festgelegt. Daher zählen alle nicht abgemeldeten Knoten für die Mehrheit.</translation>
    </message>
    <message>
        <source>Live voters: %L1 of %L2. A majority needs %L3.</source>
        <extracomment>%1 to %3 are numbers of nodes.</extracomment>
        <translation>Aktive stimmberechtigte Knoten: %L1 von %L2. Eine Mehrheit braucht %L3.</translation>
    </message>
    <message>
        <source>in a minority</source>
        <extracomment>State of a member of the cluster: it reaches no majority of the members</extracomment>
        <translation>in der Minderheit</translation>
    </message>
    <message>
        <source>running, but cut off</source>
        <extracomment>State of a member of the cluster: it responds to the console, but reaches no majority of the members</extracomment>
        <translation>läuft, aber abgeschnitten</translation>
    </message>
    <message>
        <source>running, but out of reach</source>
        <extracomment>State of a member of the cluster: it responds to the console, but not to the connected node</extracomment>
        <translation>läuft, aber unerreichbar</translation>
    </message>
</context>
<context>
    <name>nesoi::MembersPage</name>
    <message>
        <source>Copied %1.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>%1 kopiert.</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Cluster “%1”, as %2 sees it</source>
        <translation>Cluster „%1“, wie %2 ihn sieht</translation>
    </message>
    <message>
        <source>Connect to this &amp;Node</source>
        <extracomment>Connects the console to the selected node of the cluster.</extracomment>
        <translation>Mit diesem &amp;Knoten verbinden</translation>
    </message>
    <message>
        <source>Copy A&amp;ddress</source>
        <translation>A&amp;dresse kopieren</translation>
    </message>
    <message>
        <source>&amp;Remove from Cluster…</source>
        <translation>Aus dem Cluster ent&amp;fernen…</translation>
    </message>
    <message>
        <source>Co&amp;mpare With This Node</source>
        <extracomment>Compares the data of the selected node with that of the node to which the console is connected.</extracomment>
        <translation>&amp;Mit diesem Knoten vergleichen</translation>
    </message>
    <message>
        <source>Only an administrator with a writable connection can hand over the vote.</source>
        <translation>Nur ein Administrator mit einer Verbindung ohne Schreibschutz kann die Stimme übergeben.</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote…</source>
        <translation>Stimme über&amp;geben…</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeDialog</name>
    <message>
        <source>Merge</source>
        <translation>Zusammenführen</translation>
    </message>
    <message>
        <source>%1 was changed elsewhere</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 wurde anderswo geändert</translation>
    </message>
    <message>
        <source>The file of %1 was changed elsewhere</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Die Datei von %1 wurde anderswo geändert</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Secrets zeigen</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>Ihre Eingaben verwerfen?</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeView</name>
    <message>
        <source>Take &amp;Mine</source>
        <extracomment>Resolves a conflict between the changes of two users.</extracomment>
        <translation>&amp;Meine übernehmen</translation>
    </message>
    <message>
        <source>Take &amp;Theirs</source>
        <translation>&amp;Fremde übernehmen</translation>
    </message>
    <message>
        <source>Take &amp;Both</source>
        <translation>&amp;Beide übernehmen</translation>
    </message>
    <message>
        <source>&amp;Next Conflict</source>
        <translation>&amp;Nächster Konflikt</translation>
    </message>
    <message>
        <source>&amp;Previous Conflict</source>
        <translation>&amp;Voriger Konflikt</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>&amp;Abbrechen</translation>
    </message>
    <message>
        <source>Mine: what I wrote</source>
        <extracomment>Title of the text that the user has written.</extracomment>
        <translation>Meine Version: was ich geschrieben habe</translation>
    </message>
    <message>
        <source>Base: what both started from</source>
        <extracomment>Title of the text that two users have changed.</extracomment>
        <translation>Basis: womit beide begonnen haben</translation>
    </message>
    <message>
        <source>Theirs: what is stored now</source>
        <extracomment>Title of the text that another user has written meanwhile.</extracomment>
        <translation>Fremde Version: was jetzt gespeichert ist</translation>
    </message>
    <message>
        <source>Result</source>
        <extracomment>Title of the text that combines the changes of two users.</extracomment>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Conflict %1: take mine, theirs or both, or write the result here.</source>
        <translation>Konflikt %1: Übernehmen Sie Ihre Version, die fremde oder beide, oder schreiben Sie hier, was dort stehen soll.</translation>
    </message>
    <message numerus="yes">
        <source>%n conflict(s) left</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>Noch %n Konflikt</numerusform>
            <numerusform>Noch %n Konflikte</numerusform>
        </translation>
    </message>
    <message>
        <source>No conflict is left</source>
        <translation>Kein Konflikt mehr</translation>
    </message>
    <message numerus="yes">
        <source>%n other change(s) merged automatically</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>%n andere Änderung automatisch zusammengeführt</numerusform>
            <numerusform>%n andere Änderungen automatisch zusammengeführt</numerusform>
        </translation>
    </message>
    <message>
        <source>Conflict %1 of %2</source>
        <extracomment>The selected conflict: &quot;Conflict 2 of 5&quot;.</extracomment>
        <translation>Konflikt %1 von %2</translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <extracomment>Button: ends the merging. The user then reviews the result.</extracomment>
        <translation>&amp;Weiter</translation>
    </message>
</context>
<context>
    <name>nesoi::NameField</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>„%1“ gibt es schon. Wählen Sie einen anderen Namen.</translation>
    </message>
    <message>
        <source>A name can have at most 128 characters.</source>
        <translation>Ein Name hat höchstens 128 Zeichen.</translation>
    </message>
    <message>
        <source>“%1” is a reserved name. Choose another one.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>„%1“ ist ein reservierter Name. Wählen Sie einen anderen.</translation>
    </message>
    <message>
        <source>A name can contain only the letters A to Z and a to z, digits, “.”, “_” and “-”, and must not be “.” or “..”.</source>
        <translation>Ein Name besteht aus den Buchstaben A bis Z und a bis z, Ziffern, „.“, „_“ und „-“ und ist weder „.“ noch „..“.</translation>
    </message>
</context>
<context>
    <name>nesoi::OfflineNotice</name>
    <message>
        <source>Retry now</source>
        <extracomment>Button: tries to connect now, without waiting for the next attempt.</extracomment>
        <translation>Jetzt erneut versuchen</translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n second(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Letzter bekannter Zustand, %n Sekunde alt. Verbinde erneut…</numerusform>
            <numerusform>Letzter bekannter Zustand, %n Sekunden alt. Verbinde erneut…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n minute(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Letzter bekannter Zustand, %n Minute alt. Verbinde erneut…</numerusform>
            <numerusform>Letzter bekannter Zustand, %n Minuten alt. Verbinde erneut…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n hour(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Letzter bekannter Zustand, %n Stunde alt. Verbinde erneut…</numerusform>
            <numerusform>Letzter bekannter Zustand, %n Stunden alt. Verbinde erneut…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n day(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Letzter bekannter Zustand, %n Tag alt. Verbinde erneut…</numerusform>
            <numerusform>Letzter bekannter Zustand, %n Tage alt. Verbinde erneut…</numerusform>
        </translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>Anmelden…</translation>
    </message>
    <message>
        <source>This is the last known state. Sign in to continue. Your unsent changes are kept.</source>
        <translation>Das ist der letzte bekannte Zustand. Melden Sie sich an, um fortzufahren. Ihre nicht gesendeten Änderungen bleiben erhalten.</translation>
    </message>
</context>
<context>
    <name>nesoi::OpenIdLogin</name>
    <message>
        <source>The provider must use HTTPS, but “%1” does not.</source>
        <translation>Der Anbieter muss HTTPS verwenden, aber „%1“ tut das nicht.</translation>
    </message>
    <message>
        <source>Cannot read a PEM certificate from %1.</source>
        <translation>Aus %1 kann kein PEM-Zertifikat gelesen werden.</translation>
    </message>
    <message>
        <source>The provider has refused the request: %1</source>
        <translation>Der Anbieter hat die Anfrage verweigert: %1</translation>
    </message>
    <message>
        <source>The response (HTTP status %1) is not that of an OpenID provider. Check the issuer.</source>
        <translation>Die Antwort (HTTP-Status %1) ist nicht die eines OpenID-Anbieters. Prüfen Sie den Aussteller.</translation>
    </message>
    <message>
        <source>The provider calls itself “%1”. If you trust it, enter that as the issuer.</source>
        <translation>Der Anbieter nennt sich „%1“. Wenn Sie ihm vertrauen, geben Sie das als Aussteller ein.</translation>
    </message>
    <message>
        <source>The provider does not offer the device flow. Ask its administrator to enable it.</source>
        <translation>Der Anbieter unterstützt den Device Flow nicht. Bitten Sie seinen Administrator, ihn einzuschalten.</translation>
    </message>
    <message>
        <source>The provider has sent no code, or no page with HTTPS on which to enter it.</source>
        <translation>Der Anbieter hat keinen Code oder keine HTTPS-Seite für dessen Eingabe gesendet.</translation>
    </message>
    <message>
        <source>The code has expired. Sign in again.</source>
        <translation>Der Code ist abgelaufen. Melden Sie sich erneut an.</translation>
    </message>
    <message>
        <source>The provider has sent no ID token. The scopes must include “openid”.</source>
        <translation>Der Anbieter hat kein ID-Token gesendet. Die Scopes müssen „openid“ enthalten.</translation>
    </message>
    <message>
        <source>The provider does not renew ID tokens.</source>
        <translation>Der Anbieter erneuert keine ID-Tokens.</translation>
    </message>
</context>
<context>
    <name>nesoi::OverviewPage</name>
    <message>
        <source>Overview</source>
        <extracomment>Title of the page that summarizes the state of the cluster.</extracomment>
        <translation>Übersicht</translation>
    </message>
    <message>
        <source>Cluster “%1”, through %2</source>
        <extracomment>%1 is the name of a cluster, %2 the address of the node to which the console is connected.</extracomment>
        <translation>Cluster „%1“, über %2</translation>
    </message>
    <message>
        <source>Recent changes</source>
        <translation>Letzte Änderungen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>%Ln Anwendung</numerusform>
            <numerusform>%Ln Anwendungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>%Ln Dienst</numerusform>
            <numerusform>%Ln Dienste</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln Host</numerusform>
            <numerusform>%Ln Hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster needs a valid token. Sign in.</source>
        <translation>Der Cluster verlangt ein gültiges Token. Melden Sie sich an.</translation>
    </message>
    <message>
        <source>Cannot reach any node. The console keeps trying.</source>
        <translation>Kein Knoten ist erreichbar. Die Konsole versucht es weiter.</translation>
    </message>
    <message>
        <source>Problems and rollouts</source>
        <translation>Probleme und Rollouts</translation>
    </message>
    <message>
        <source>Your token cannot see whether other tokens expire.</source>
        <translation>Ihr Token sieht nicht, ob andere Token ablaufen.</translation>
    </message>
    <message>
        <source>Upgrade all nodes to release 0.4.0 or later.</source>
        <translation>Aktualisieren Sie alle Knoten auf Release 0.4.0 oder neuer.</translation>
    </message>
    <message>
        <source>The warning could not be acknowledged</source>
        <translation>Die Warnung konnte nicht quittiert werden</translation>
    </message>
    <message>
        <source>It is not known whether the warning was acknowledged</source>
        <translation>Es ist nicht bekannt, ob die Warnung quittiert wurde</translation>
    </message>
    <message>
        <source>no site</source>
        <translation>ohne Standort</translation>
    </message>
    <message>
        <source>others</source>
        <extracomment>Stands for the remaining sites of an application.</extracomment>
        <translation>andere</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>%L1 von %Ln Instanz in Ordnung</numerusform>
            <numerusform>%L1 von %Ln Instanzen in Ordnung</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Running applications</source>
        <translation>Laufende Anwendungen</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>Zustand und laufende Version unbekannt</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>Dieser Knoten ist zu alt, um Instanzen aufzulisten. Aktualisieren Sie ihn auf Release 0.5.0 oder neuer.</translation>
    </message>
    <message>
        <source>No application has instances. They appear here when you start them with “nesoi run --srv”.</source>
        <translation>Keine Anwendung hat Instanzen. Sie erscheinen hier, sobald sie mit „nesoi run --srv“ gestartet werden.</translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>Keine Instanz ist in Betrieb</translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1, soweit bekannt</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchBar</name>
    <message>
        <source>All instances</source>
        <translation>Alle Instanzen</translation>
    </message>
    <message>
        <source>Show for</source>
        <extracomment>Before a list with &quot;All instances&quot;, labels and instances. It chooses whose configuration file is shown.</extracomment>
        <translation>Zeigen für</translation>
    </message>
    <message>
        <source>A patch keeps only your values, not your comments, order or layout.</source>
        <translation>Ein Patch behält nur Ihre Werte, nicht aber Kommentare, Reihenfolge oder Layout.</translation>
    </message>
    <message>
        <source>This instance gets this file. To edit it, choose a label or all instances.</source>
        <translation>Diese Instanz erhält diese Datei. Um sie zu bearbeiten, wählen Sie ein Label oder alle Instanzen.</translation>
    </message>
    <message>
        <source>Values that you change here become the patch for “%1”.</source>
        <extracomment>%1: a label of instances, or the name of a host.</extracomment>
        <translation>Werte, die Sie hier ändern, werden zum Patch für „%1“.</translation>
    </message>
    <message>
        <source>Patches override the marked lines.</source>
        <translation>Patches überschreiben die markierten Zeilen.</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchEdit</name>
    <message>
        <source>The file has a syntax error.</source>
        <translation>Die Datei enthält einen Syntaxfehler.</translation>
    </message>
    <message>
        <source>A patch needs a file with keys at its top level.</source>
        <translation>Ein Patch braucht eine Datei mit Schlüsseln auf der obersten Ebene.</translation>
    </message>
    <message>
        <source>A patch cannot hold this change of “%1”. It cannot set null, and changes only the first document of a file. Make the change for all instances.</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. Do not translate &quot;null&quot;.</extracomment>
        <translation>Ein Patch kann diese Änderung von „%1“ nicht aufnehmen. Er kann keinen Wert auf null setzen und ändert nur das erste Dokument einer Datei. Nehmen Sie die Änderung für alle Instanzen vor.</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanDialog</name>
    <message>
        <source>Undo…</source>
        <translation>Rückgängig machen…</translation>
    </message>
    <message>
        <source>Redo…</source>
        <translation>Wiederholen…</translation>
    </message>
    <message numerus="yes">
        <source>Redo %Ln change(s)</source>
        <translation>
            <numerusform>%Ln Änderung wiederholen</numerusform>
            <numerusform>%Ln Änderungen wiederholen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) redone</source>
        <translation>
            <numerusform>%Ln Änderung erneut angewendet</numerusform>
            <numerusform>%Ln Änderungen erneut angewendet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) came back and were kept</source>
        <translation>
            <numerusform>%Ln Host kam wieder und blieb erhalten</numerusform>
            <numerusform>%Ln Hosts kamen wieder und blieben erhalten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed</source>
        <translation>
            <numerusform>%Ln Ressource geändert</numerusform>
            <numerusform>%Ln Ressourcen geändert</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln other(s) could not be changed.</source>
        <translation>
            <numerusform>%Ln weitere konnte nicht geändert werden.</numerusform>
            <numerusform>%Ln weitere konnten nicht geändert werden.</numerusform>
        </translation>
    </message>
    <message>
        <source>Resources</source>
        <translation>Ressourcen</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Titles of two texts: the stored one, and the one after a change is sent.</extracomment>
        <translation>Jetzt</translation>
    </message>
    <message>
        <source>After sending</source>
        <translation>Nach dem Senden</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>Grund, für den Verlauf (optional)</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>Ressourcen werden gelesen…</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Sende…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed. The others are in the list.</source>
        <translation>
            <numerusform>%Ln Ressource geändert. Die anderen stehen in der Liste.</numerusform>
            <numerusform>%Ln Ressourcen geändert. Die anderen stehen in der Liste.</numerusform>
        </translation>
    </message>
    <message>
        <source>The operation failed.</source>
        <translation>Das ist fehlgeschlagen.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) will be changed on %1.</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>%Ln Ressource wird auf %1 geändert.</numerusform>
            <numerusform>%Ln Ressourcen werden auf %1 geändert.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln cannot be changed: the list says why.</source>
        <translation>
            <numerusform>%Ln kann nicht geändert werden: der Grund steht in der Liste.</numerusform>
            <numerusform>%Ln können nicht geändert werden: die Gründe stehen in der Liste.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln need(s) no change.</source>
        <translation>
            <numerusform>%Ln muss nicht geändert werden.</numerusform>
            <numerusform>%Ln müssen nicht geändert werden.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>In %Ln resource(s), changes are left out. Secrets and “for” are sent only if you choose them.</source>
        <translation>
            <numerusform>Bei %Ln Ressource werden Änderungen ausgelassen. Secrets und „for“ werden nur gesendet, wenn Sie sie auswählen.</numerusform>
            <numerusform>Bei %Ln Ressourcen werden Änderungen ausgelassen. Secrets und „for“ werden nur gesendet, wenn Sie sie auswählen.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Send</source>
        <extracomment>Button: sends the displayed changes to the node.</extracomment>
        <translation>&amp;Senden</translation>
    </message>
    <message>
        <source>&amp;Review Again</source>
        <extracomment>Button: reads the resources again that could not be changed, and shows the differences.</extracomment>
        <translation>Erneut &amp;prüfen</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Schließen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <extracomment>Button: stops sending changes. Resources that were not changed yet stay as they are.</extracomment>
        <translation>S&amp;toppen</translation>
    </message>
    <message>
        <source>The node has accepted the change with warnings</source>
        <translation>Der Knoten hat die Änderung mit Warnungen angenommen</translation>
    </message>
    <message>
        <source>%1 will not be changed on %2.</source>
        <extracomment>Here and in the next texts, %1 is the path of a resource, and %2 the name of a cluster.</extracomment>
        <translation>%1 wird auf %2 nicht geändert.</translation>
    </message>
    <message>
        <source>%1 will be put back in service on %2.</source>
        <translation>%1 wird auf %2 wieder in Betrieb genommen.</translation>
    </message>
    <message>
        <source>%1 will be taken out of service on %2.</source>
        <translation>%1 wird auf %2 außer Betrieb genommen.</translation>
    </message>
    <message>
        <source>%1 will be deleted on %2.</source>
        <translation>%1 wird auf %2 gelöscht.</translation>
    </message>
    <message>
        <source>%1 will be created on %2.</source>
        <translation>%1 wird auf %2 angelegt.</translation>
    </message>
    <message>
        <source>%1 will be changed on %2.</source>
        <translation>%1 wird auf %2 geändert.</translation>
    </message>
    <message>
        <source>The operation on %1 failed.</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Der Vorgang für %1 ist fehlgeschlagen.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be deleted.</source>
        <translation>
            <numerusform>%Ln davon wird gelöscht.</numerusform>
            <numerusform>%Ln davon werden gelöscht.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>&amp;Löschen</translation>
    </message>
    <message>
        <source>&amp;Send and Delete</source>
        <translation>&amp;Senden und löschen</translation>
    </message>
    <message>
        <source>%1 will be changed by a rollout on %2.</source>
        <translation>%1 wird auf %2 durch einen Rollout geändert.</translation>
    </message>
    <message>
        <source>The change takes effect at once, without a rollout or approvals. The history marks it as an emergency.</source>
        <translation>Die Änderung wirkt sofort, ohne Rollout und Genehmigungen. Der Verlauf kennzeichnet sie als Notfall.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be rolled out.</source>
        <translation>
            <numerusform>%Ln davon wird ausgerollt.</numerusform>
            <numerusform>%Ln davon werden ausgerollt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Reason (required)</source>
        <translation>Grund (erforderlich)</translation>
    </message>
    <message>
        <source>Start Rollout</source>
        <translation>Rollout starten</translation>
    </message>
    <message>
        <source>A change of %1 will be proposed on %2.</source>
        <translation>Eine Änderung von %1 wird auf %2 vorgeschlagen.</translation>
    </message>
    <message>
        <source>Propose</source>
        <extracomment>Button: asks other people to approve a change.</extracomment>
        <translation>Vorschlagen</translation>
    </message>
    <message>
        <source>The rollout skips the approvals, the metric and the minimum bake time. The history marks it as an emergency.</source>
        <translation>Der Rollout übergeht Genehmigungen, Metrik und Mindestbeobachtungszeit. Der Verlauf vermerkt ihn als Notfall.</translation>
    </message>
    <message>
        <source>Propose a change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Änderung von %1 vorschlagen</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanEffects</name>
    <message numerus="yes">
        <source>…and %Ln more</source>
        <extracomment>Ends a list that does not show all entries.</extracomment>
        <translation>
            <numerusform>…und noch %Ln</numerusform>
            <numerusform>…und noch %Ln</numerusform>
        </translation>
    </message>
    <message>
        <source>Your token does not have permission to read all hosts, so this review may miss instances.</source>
        <translation>Ihr Token darf nicht alle Hosts lesen, deshalb können in dieser Prüfung Instanzen fehlen.</translation>
    </message>
    <message>
        <source>The hosts are still being read, so this review may miss instances.</source>
        <translation>Die Hosts werden noch gelesen, deshalb können in dieser Prüfung Instanzen fehlen.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) affected: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>%Ln laufende Instanz betroffen: %1</numerusform>
            <numerusform>%Ln laufende Instanzen betroffen: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) use an application that will no longer exist: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>%Ln laufende Instanz verwendet eine Anwendung, die es dann nicht mehr gibt: %1</numerusform>
            <numerusform>%Ln laufende Instanzen verwenden eine Anwendung, die es dann nicht mehr gibt: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>No registered instance is affected. Only instances that run with --srv are registered.</source>
        <translation>Keine registrierte Instanz ist betroffen. Registriert sind nur Instanzen, die mit --srv laufen.</translation>
    </message>
    <message>
        <source>everything</source>
        <extracomment>In parentheses after the name of a patch: it replaces the whole configuration.</extracomment>
        <translation>alles</translation>
    </message>
    <message>
        <source>Patches for %1: %2</source>
        <extracomment>%1: names of hosts. %2: names of patches in the member “for”, each with the keys that it sets.</extracomment>
        <translation>Patches für %1: %2</translation>
    </message>
    <message>
        <source>“for” has no effect, because it is not an object.</source>
        <translation>„for“ hat keine Wirkung, weil es kein Objekt ist.</translation>
    </message>
    <message>
        <source>The patch “%1” replaces the whole configuration. Only an object can change single keys of an object.</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>Der Patch „%1“ ersetzt die ganze Konfiguration. Nur ein Objekt kann einzelne Schlüssel eines Objekts ändern.</translation>
    </message>
    <message>
        <source>The patch “%1” adds a key “config”. Write its keys without “config” around them.</source>
        <extracomment>Do not translate “config”.</extracomment>
        <translation>Der Patch „%1“ fügt einen Schlüssel „config“ hinzu. Schreiben Sie seine Schlüssel ohne umschließendes „config“.</translation>
    </message>
    <message>
        <source>No running instance has the name or the label “%1”.</source>
        <translation>Keine laufende Instanz hat den Namen oder das Label „%1“.</translation>
    </message>
    <message>
        <source>The current secret of the web-hook will be lost. Undo cannot restore it.</source>
        <translation>Das aktuelle Secret des Web-Hooks geht verloren. Das lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>“nesoi run” writes this host, so its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>„nesoi run“ schreibt diesen Host, deshalb überschreibt der nächste Heartbeat die Änderung.</translation>
    </message>
    <message>
        <source>If “nesoi run” or another program writes this host, its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>Wenn „nesoi run“ oder ein anderes Programm diesen Host schreibt, überschreibt der nächste Heartbeat die Änderung.</translation>
    </message>
    <message>
        <source>This ends the rollout that is running or waiting for this application.</source>
        <translation>Damit endet der laufende oder wartende Rollout dieser Anwendung.</translation>
    </message>
    <message>
        <source>No instance in service gets a different configuration.</source>
        <translation>Keine Instanz in Betrieb erhält eine andere Konfiguration.</translation>
    </message>
    <message>
        <source>The configuration changes only for: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Die Konfiguration ändert sich nur für: %1</translation>
    </message>
    <message>
        <source>Affected, but not in service: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Betroffen, aber nicht in Betrieb: %1</translation>
    </message>
    <message>
        <source>This replaces the proposal that is waiting. Its approvals no longer count.</source>
        <translation>Dies ersetzt den wartenden Vorschlag. Seine Genehmigungen verfallen.</translation>
    </message>
    <message>
        <source>Unhealthy instances get this change once it is stored. They cannot try it in a rollout.</source>
        <translation>Gestörte Instanzen erhalten die Änderung, sobald sie gespeichert ist. In einem Rollout können sie sie nicht testen.</translation>
    </message>
    <message>
        <source>This change builds on a version that instances have refused. Unless it fixes the cause, it will fail too. The tab “Instances” leads back to the version that works.</source>
        <translation>Diese Änderung baut auf einer Version auf, die Instanzen verweigert haben. Wenn sie die Ursache nicht behebt, schlägt auch sie fehl. Der Tab „Instanzen“ führt zurück zur funktionierenden Version.</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanModel</name>
    <message>
        <source>left out</source>
        <extracomment>What a plan does to a resource: nothing, because the user has not chosen it.</extracomment>
        <translation>ausgelassen</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes</source>
        <extracomment>How many of the changes of a resource the user has chosen.</extracomment>
        <translation>%L1 von %L2 Änderungen</translation>
    </message>
    <message>
        <source>delete</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>löschen</translation>
    </message>
    <message>
        <source>create</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>anlegen</translation>
    </message>
    <message>
        <source>change</source>
        <translation>Änderung</translation>
    </message>
    <message>
        <source>put back</source>
        <extracomment>What a plan does to a host: it is in service afterwards, or out of service.</extracomment>
        <translation>in Betrieb</translation>
    </message>
    <message>
        <source>take out</source>
        <translation>außer Betrieb</translation>
    </message>
    <message>
        <source>roll out</source>
        <extracomment>What a plan does to an application.</extracomment>
        <translation>ausrollen</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRollout</name>
    <message>
        <source>The policy “%1” allows this only in an emergency.</source>
        <translation>Die Richtlinie „%1“ erlaubt dies nur im Notfall.</translation>
    </message>
    <message>
        <source>A rollout changes only the configuration. Leave out the changes to %1, or send them without a rollout.</source>
        <extracomment>%1: names of fields of a JSON document.</extracomment>
        <translation>Ein Rollout ändert nur die Konfiguration. Lassen Sie die Änderungen an %1 weg, oder senden Sie sie ohne Rollout.</translation>
    </message>
    <message>
        <source>No running instance can try the change. Start one, or allow an untested change.</source>
        <translation>Keine laufende Instanz kann die Änderung testen. Starten Sie eine, oder erlauben Sie eine ungetestete Änderung.</translation>
    </message>
    <message>
        <source>The policy “%1” requires a rollout.</source>
        <translation>Die Richtlinie „%1“ verlangt einen Rollout.</translation>
    </message>
    <message numerus="yes">
        <source>The policy “%1” requires a rollout, which starts after %Ln approval(s).</source>
        <translation>
            <numerusform>Die Richtlinie „%1“ verlangt einen Rollout, der nach %Ln Genehmigung startet.</numerusform>
            <numerusform>Die Richtlinie „%1“ verlangt einen Rollout, der nach %Ln Genehmigungen startet.</numerusform>
        </translation>
    </message>
    <message>
        <source>A rollout distributes a file, so the configuration will be stored as a JSON file.</source>
        <translation>Ein Rollout verteilt eine Datei, deshalb wird die Konfiguration als JSON-Datei gespeichert.</translation>
    </message>
    <message>
        <source>Rollout started: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>Rollout gestartet: %1</translation>
    </message>
    <message>
        <source>Rollout proposed, but not started yet: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>Rollout vorgeschlagen, aber noch nicht gestartet: %1</translation>
    </message>
    <message>
        <source>Your token may not bypass the policy “%1”. Ask an administrator.</source>
        <translation>Ihr Token darf die Richtlinie „%1“ nicht umgehen. Fragen Sie einen Administrator.</translation>
    </message>
    <message>
        <source>Another rollout of this application is running. Wait for its end, or abort it.</source>
        <translation>Ein anderer Rollout dieser Anwendung läuft. Warten Sie sein Ende ab, oder brechen Sie ihn ab.</translation>
    </message>
    <message>
        <source>The proposal of another user is waiting. It must be approved or rejected first.</source>
        <translation>Der Vorschlag eines anderen Benutzers wartet. Er muss erst genehmigt oder abgelehnt werden.</translation>
    </message>
    <message>
        <source>The policy “%1” forbids untested changes. Start an instance that can try the change.</source>
        <translation>Die Richtlinie „%1“ verbietet ungetestete Änderungen. Starten Sie eine Instanz, die die Änderung testen kann.</translation>
    </message>
    <message>
        <source>A restart budget applies, so the instances will take turns. To give them the change at once, tick “Emergency”.</source>
        <translation>Es gilt ein Neustartbudget, daher kommen die Instanzen nacheinander an die Reihe. Damit alle die Änderung sofort erhalten, wählen Sie „Notfall“.</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRun</name>
    <message>
        <source>This connection is read-only.</source>
        <translation>Diese Verbindung ist schreibgeschützt.</translation>
    </message>
    <message>
        <source>Your token has no write permission on this resource.</source>
        <translation>Ihr Token hat keine Schreibberechtigung für diese Ressource.</translation>
    </message>
    <message>
        <source>Another user has just changed this resource.</source>
        <translation>Jemand hat diese Ressource gerade geändert.</translation>
    </message>
    <message>
        <source>It is not known whether this resource was changed. Review it again.</source>
        <translation>Es ist nicht bekannt, ob diese Ressource geändert wurde: Prüfen Sie sie erneut.</translation>
    </message>
    <message>
        <source>The web-hook loses its secret, because nodes never show it. Enter it again afterwards.</source>
        <translation>Der Web-Hook verliert sein Secret, weil Knoten es nie anzeigen. Geben Sie es danach erneut ein.</translation>
    </message>
    <message>
        <source>Its earlier content is no longer known.</source>
        <translation>Ihr früherer Inhalt ist nicht mehr bekannt.</translation>
    </message>
    <message>
        <source>Line %L1: %2</source>
        <extracomment>%1: the number of a line. %2: a warning about it.</extracomment>
        <translation>Zeile %L1: %2</translation>
    </message>
    <message>
        <source>The response with the secret was lost. Rotate the token to get a new one.</source>
        <translation>Die Antwort mit dem Secret ging verloren. Rotieren Sie das Token, um ein neues zu erhalten.</translation>
    </message>
    <message>
        <source>The resource has changed since your first attempt, and may already contain your change. Check the difference, so that you do not make the change twice.</source>
        <translation>Die Ressource hat sich seit Ihrem ersten Versuch geändert und enthält Ihre Änderung vielleicht schon. Prüfen Sie den Unterschied, damit Sie die Änderung nicht zweimal vornehmen.</translation>
    </message>
</context>
<context>
    <name>nesoi::Planners</name>
    <message>
        <source>The token gets a new secret, which is shown only once.</source>
        <translation>Das Token erhält ein neues Secret, das nur einmal angezeigt wird.</translation>
    </message>
    <message>
        <source>If the web-hook had a secret, it is restored without the secret. Enter the secret again afterwards.</source>
        <translation>Falls der Web-Hook ein Secret hatte, wird er ohne dieses wiederhergestellt. Geben Sie es danach erneut ein.</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>Diese Ressource wurde inzwischen geändert.</translation>
    </message>
    <message>
        <source>Its earlier content is not known.</source>
        <translation>Ihr früherer Inhalt ist nicht bekannt.</translation>
    </message>
    <message>
        <source>Delete the application %1?</source>
        <translation>Anwendung %1 löschen?</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln application(s)?</source>
        <translation>
            <numerusform>%Ln Anwendung löschen?</numerusform>
            <numerusform>%Ln Anwendungen löschen?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the host %1 of %2?</source>
        <extracomment>%1: name of a host, %2: name of a service.</extracomment>
        <translation>Host %1 von %2 löschen?</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln host(s)?</source>
        <translation>
            <numerusform>%Ln Host löschen?</numerusform>
            <numerusform>%Ln Hosts löschen?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the token %1?</source>
        <translation>Das Token %1 löschen?</translation>
    </message>
    <message>
        <source>Delete the schema of %1?</source>
        <translation>Schema von %1 löschen?</translation>
    </message>
    <message>
        <source>Remove the web-hook %1?</source>
        <translation>Web-Hook %1 entfernen?</translation>
    </message>
    <message numerus="yes">
        <source>Remove %Ln web-hook(s)?</source>
        <translation>
            <numerusform>%Ln Web-Hook entfernen?</numerusform>
            <numerusform>%Ln Web-Hooks entfernen?</numerusform>
        </translation>
    </message>
    <message>
        <source>The service %1 has no other hosts, so it will disappear as well.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>Der Dienst %1 hat keine anderen Hosts und verschwindet deshalb ebenfalls.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) have no other hosts, so they will disappear as well.</source>
        <translation>
            <numerusform>%Ln Dienst hat keine anderen Hosts und verschwindet deshalb ebenfalls.</numerusform>
            <numerusform>%Ln Dienste haben keine anderen Hosts und verschwinden deshalb ebenfalls.</numerusform>
        </translation>
    </message>
    <message>
        <source>Hosts that come back before they are deleted are kept.</source>
        <translation>Hosts, die vor dem Löschen wiederkommen, bleiben erhalten.</translation>
    </message>
    <message>
        <source>Clients no longer find it. If it is still running, it may register itself again.</source>
        <translation>Clients finden ihn dann nicht mehr. Läuft er noch, registriert er sich möglicherweise erneut.</translation>
    </message>
    <message>
        <source>Clients no longer find them. Those that are still running may register themselves again.</source>
        <translation>Clients finden diese Hosts dann nicht mehr. Wer davon noch läuft, registriert sich möglicherweise erneut.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) stay, and are notified of the deletion.</source>
        <translation>
            <numerusform>%Ln Web-Hook bleibt erhalten und wird über das Löschen benachrichtigt.</numerusform>
            <numerusform>%Ln Web-Hooks bleiben erhalten und werden über das Löschen benachrichtigt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Its users lose access at once. A new token with the same name gets a different secret.</source>
        <translation>Wer es benutzt, verliert sofort den Zugriff. Ein neues Token mit diesem Namen hat ein anderes Secret.</translation>
    </message>
    <message>
        <source>Its receiver will no longer be notified.</source>
        <translation>Der Empfänger wird nicht mehr benachrichtigt.</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>Sie wurde gelöscht.</translation>
    </message>
    <message>
        <source>This web-hook has a secret, which nodes never show. Create the new web-hook yourself, and enter the secret there.</source>
        <translation>Dieser Web-Hook hat ein Secret, das Knoten nicht zeigen: legen Sie den neuen mit seinem Secret an.</translation>
    </message>
    <message>
        <source>The resource was changed after it was copied, so both the original and the copy exist.</source>
        <translation>Die Ressource wurde nach dem Kopieren geändert, deshalb gibt es jetzt beide.</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 existiert bereits.</translation>
    </message>
    <message numerus="yes">
        <source>Undo %Ln change(s)</source>
        <translation>
            <numerusform>%Ln Änderung rückgängig machen</numerusform>
            <numerusform>%Ln Änderungen rückgängig machen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) undone</source>
        <translation>
            <numerusform>%Ln Änderung rückgängig gemacht</numerusform>
            <numerusform>%Ln Änderungen rückgängig gemacht</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 wiederherstellen</translation>
    </message>
    <message>
        <source>%1 was restored</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 wurde wiederhergestellt</translation>
    </message>
    <message>
        <source>Save %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 speichern</translation>
    </message>
    <message>
        <source>%1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 wurde gespeichert</translation>
    </message>
    <message>
        <source>%1 was deleted</source>
        <extracomment>%1: name of a resource.</extracomment>
        <translation>%1 wurde gelöscht</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) deleted</source>
        <extracomment>Number of applications, hosts or web-hooks.</extracomment>
        <translation>
            <numerusform>%Ln Ressource gelöscht</numerusform>
            <numerusform>%Ln Ressourcen gelöscht</numerusform>
        </translation>
    </message>
    <message>
        <source>The host has come back, so it is kept.</source>
        <translation>Der Host ist wieder da und bleibt erhalten.</translation>
    </message>
    <message>
        <source>Rename %1 to %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>%1 in %2 umbenennen</translation>
    </message>
    <message>
        <source>&amp;Rename</source>
        <extracomment>Button: changes the name of the resource.</extracomment>
        <translation>&amp;Umbenennen</translation>
    </message>
    <message>
        <source>Web-hooks, token rules and the history stay with the old name.</source>
        <translation>Web-Hooks, Token-Regeln und der Verlauf bleiben beim alten Namen.</translation>
    </message>
    <message>
        <source>%1 is now called %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>%1 heißt jetzt %2</translation>
    </message>
    <message numerus="yes">
        <source>Take %Ln host(s) out of service</source>
        <translation>
            <numerusform>%Ln Host außer Betrieb nehmen</numerusform>
            <numerusform>%Ln Hosts außer Betrieb nehmen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Put %Ln host(s) back in service</source>
        <translation>
            <numerusform>%Ln Host wieder in Betrieb nehmen</numerusform>
            <numerusform>%Ln Hosts wieder in Betrieb nehmen</numerusform>
        </translation>
    </message>
    <message>
        <source>Clients do not find a host that is out of service, even if it sends heartbeats or restarts.</source>
        <translation>Clients finden einen solchen Host nicht mehr, auch wenn er Heartbeats sendet oder neu startet.</translation>
    </message>
    <message>
        <source>&amp;Take Out of Service</source>
        <translation>Außer &amp;Betrieb nehmen</translation>
    </message>
    <message>
        <source>&amp;Put Back in Service</source>
        <translation>Wieder in &amp;Betrieb nehmen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) taken out of service</source>
        <translation>
            <numerusform>%Ln Host außer Betrieb genommen</numerusform>
            <numerusform>%Ln Hosts außer Betrieb genommen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) put back in service</source>
        <translation>
            <numerusform>%Ln Host wieder in Betrieb genommen</numerusform>
            <numerusform>%Ln Hosts wieder in Betrieb genommen</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the policy %1?</source>
        <translation>Die Richtlinie %1 löschen?</translation>
    </message>
    <message>
        <source>This also undoes later changes. Clear the boxes of those that should stay.</source>
        <translation>Dies macht auch spätere Änderungen rückgängig. Wählen Sie die ab, die bleiben sollen.</translation>
    </message>
    <message>
        <source>A floor holds this host, so clients still use it.</source>
        <translation>Eine Untergrenze hält diesen Host. Clients nutzen ihn also noch.</translation>
    </message>
    <message>
        <source>This returns to the last version that worked, and undoes all later changes.</source>
        <translation>Dies stellt die letzte funktionierende Version wieder her und macht alle späteren Änderungen rückgängig.</translation>
    </message>
    <message>
        <source>This change does not fit the stored version. Edit that version instead.</source>
        <translation>Diese Änderung passt nicht zur gespeicherten Version. Bearbeiten Sie stattdessen diese Version.</translation>
    </message>
    <message>
        <source>A later change has also changed %1. Undo that change first.</source>
        <translation>Eine spätere Änderung hat %1 ebenfalls geändert. Machen Sie zuerst jene Änderung rückgängig.</translation>
    </message>
    <message>
        <source>Apply the change of %1 again</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Die Änderung von %1 erneut anwenden</translation>
    </message>
    <message>
        <source>Another change has also changed %1. Use “Merge…” on the page “Changes”.</source>
        <translation>Eine andere Änderung hat %1 ebenfalls geändert. Verwenden Sie „Zusammenführen…“ auf der Seite „Änderungen“.</translation>
    </message>
</context>
<context>
    <name>nesoi::PoliciesPage</name>
    <message>
        <source>Policies</source>
        <translation>Richtlinien</translation>
    </message>
    <message>
        <source>&amp;New Policy…</source>
        <translation>&amp;Neue Richtlinie…</translation>
    </message>
    <message>
        <source>Name</source>
        <extracomment>Titles of columns: the name of a policy, the paths that it covers, and its main rule.</extracomment>
        <translation>Name</translation>
    </message>
    <message>
        <source>There are no policies yet</source>
        <translation>Es gibt noch keine Richtlinien</translation>
    </message>
    <message>
        <source>If several policies cover an application or a service, only the most specific one applies.</source>
        <translation>Gelten mehrere Richtlinien für eine Anwendung oder einen Dienst, zählt nur die spezifischste.</translation>
    </message>
    <message>
        <source>Covers</source>
        <translation>Gilt für</translation>
    </message>
    <message>
        <source>Requires</source>
        <translation>Verlangt</translation>
    </message>
    <message>
        <source>A policy protects applications: each change needs a rollout, and perhaps approvals. For services, it sets a floor and a restart budget.</source>
        <translation>Eine Richtlinie schützt Anwendungen: Jede Änderung braucht einen Rollout und gegebenenfalls Genehmigungen. Für Dienste legt sie eine Untergrenze und ein Neustartbudget fest.</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyForm</name>
    <message>
        <source>A number of instances, or a percentage such as 25%.</source>
        <translation>Eine Anzahl von Instanzen oder ein Anteil wie 25%.</translation>
    </message>
    <message>
        <source>Approvals that a change needs</source>
        <translation>Nötige Genehmigungen für eine Änderung</translation>
    </message>
    <message>
        <source>Who may approve</source>
        <translation>Wer genehmigen darf</translation>
    </message>
    <message>
        <source>Tokens or people, such as “oncall, sso/alice”. By default, each writer of the application may approve.</source>
        <translation>Tokens oder Personen, etwa „oncall, sso/alice“. Ohne Angabe darf genehmigen, wer die Anwendung ändern darf.</translation>
    </message>
    <message>
        <source>Who may write in an emergency, besides administrators</source>
        <translation>Wer außer Administratoren im Notfall schreiben darf</translation>
    </message>
    <message>
        <source>Shortest bake time in seconds</source>
        <translation>Kürzeste Beobachtungszeit in Sekunden</translation>
    </message>
    <message>
        <source>Largest first step</source>
        <translation>Größter erster Schritt</translation>
    </message>
    <message>
        <source>Limit for unavailable instances</source>
        <translation>Obergrenze für nicht verfügbare Instanzen</translation>
    </message>
    <message>
        <source>Limit for tolerated failures</source>
        <translation>Obergrenze für tolerierte Ausfälle</translation>
    </message>
    <message>
        <source>PromQL query of a metric</source>
        <translation>PromQL-Abfrage einer Metrik</translation>
    </message>
    <message>
        <source>Highest good value of the metric</source>
        <translation>Höchster zulässiger Wert der Metrik</translation>
    </message>
    <message>
        <source>Name of the metric</source>
        <translation>Name der Metrik</translation>
    </message>
    <message>
        <source>Applications or services</source>
        <translation>Anwendungen oder Dienste</translation>
    </message>
    <message>
        <source>A path such as /app/shop, or a prefix such as /app/prod-* or /srv/prod-*. The policy inherits nothing from a wider one.</source>
        <translation>Ein Pfad wie /app/shop oder ein Präfix wie /app/prod-* oder /srv/prod-*. Die Richtlinie erbt nichts von einer allgemeineren.</translation>
    </message>
    <message>
        <source>Floor</source>
        <translation>Untergrenze</translation>
    </message>
    <message>
        <source>A percentage such as 50%. If fewer hosts of a service are alive, discovery keeps listing those that have expired.</source>
        <translation>Ein Prozentsatz wie 50%. Sind weniger Hosts eines Dienstes aktiv, bleiben die abgelaufenen in der Discovery.</translation>
    </message>
    <message>
        <source>They may also start urgent rollouts, which need no approval.</source>
        <translation>Sie dürfen auch dringende Rollouts starten, die keine Genehmigung brauchen.</translation>
    </message>
    <message>
        <source>Revert a version that most instances refuse</source>
        <translation>Version zurücknehmen, die die meisten Instanzen verweigern</translation>
    </message>
    <message>
        <source>Forbid changes that no instance can try</source>
        <translation>Änderungen verbieten, die keine Instanz testen kann</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>Wellen</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>Die Labels der Standorte in der Reihenfolge ihrer Änderung, etwa „eu,us“ oder „pilot,shop-*“.</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>Standorte nach jeder Welle</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>Steigende Anzahlen oder Prozentsätze, etwa „1,10%,100%“. Standardmäßig ist jeder Standort eine Welle.</translation>
    </message>
    <message>
        <source>Apply the Production Preset</source>
        <translation>Vorlage für Produktion anwenden</translation>
    </message>
    <message>
        <source>Raises weaker rules. Use it once for your applications, and in a second policy for their services.</source>
        <translation>Verschärft schwächere Regeln. Nutzen Sie sie einmal für Ihre Anwendungen und in einer zweiten Richtlinie für deren Dienste.</translation>
    </message>
    <message>
        <source>Restart budget</source>
        <translation>Neustartbudget</translation>
    </message>
    <message>
        <source>How many instances of a service may restart or reload for a new version at once: a number, or a percentage such as 25%. The others wait for their turn.</source>
        <translation>Wie viele Instanzen eines Dienstes gleichzeitig für eine neue Version neu starten oder neu laden dürfen: eine Zahl oder ein Prozentsatz wie 25%. Die anderen warten, bis sie an der Reihe sind.</translation>
    </message>
    <message>
        <source>Services that count for rollouts and reverts</source>
        <translation>Dienste, die für Rollouts und Rücknahmen zählen</translation>
    </message>
    <message>
        <source>Paths or prefixes, such as “/srv/shop, /srv/prod-*”. Other services get a change at its promotion.</source>
        <translation>Pfade oder Präfixe wie „/srv/shop, /srv/prod-*“. Andere Dienste erhalten eine Änderung, wenn sie auf alle ausgeweitet wird.</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyLock</name>
    <message>
        <source>Protected</source>
        <extracomment>Beside the name of an application that a policy covers.</extracomment>
        <translation>Geschützt</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyTexts</name>
    <message>
        <source>Each change needs a rollout.</source>
        <translation>Jede Änderung braucht einen Rollout.</translation>
    </message>
    <message numerus="yes">
        <source>Each change needs %Ln approval(s).</source>
        <translation>
            <numerusform>Jede Änderung braucht %Ln Genehmigung.</numerusform>
            <numerusform>Jede Änderung braucht %Ln Genehmigungen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Only %1 may approve.</source>
        <extracomment>%1: names of tokens or people.</extracomment>
        <translation>Genehmigen dürfen nur: %1.</translation>
    </message>
    <message>
        <source>The bake time is at least %L1 s.</source>
        <translation>Die Beobachtungszeit beträgt mindestens %L1 s.</translation>
    </message>
    <message>
        <source>The first step is limited to %1.</source>
        <extracomment>Here and in the next two texts, %1 is a number of instances or a percentage.</extracomment>
        <translation>Der erste Schritt ist auf %1 begrenzt.</translation>
    </message>
    <message>
        <source>Unavailable instances are limited to %1.</source>
        <translation>Nicht verfügbare Instanzen sind auf %1 begrenzt.</translation>
    </message>
    <message>
        <source>Tolerated failures are limited to %1.</source>
        <translation>Tolerierte Fehlschläge sind auf %1 begrenzt.</translation>
    </message>
    <message>
        <source>Rollouts have the waves %1.</source>
        <extracomment>%1: labels of sites, such as &quot;eu,us&quot;.</extracomment>
        <translation>Rollouts haben die Wellen %1.</translation>
    </message>
    <message>
        <source>The metric “%1” must not exceed %2.</source>
        <translation>Die Metrik „%1“ darf %2 nicht überschreiten.</translation>
    </message>
    <message>
        <source>Untested changes are forbidden.</source>
        <translation>Ungetestete Änderungen sind verboten.</translation>
    </message>
    <message>
        <source>A version that most instances refuse is reverted.</source>
        <translation>Eine Version, die die meisten Instanzen verweigern, wird zurückgenommen.</translation>
    </message>
    <message>
        <source>The floor is %1 percent.</source>
        <extracomment>The floor is the share of a service&apos;s hosts that discovery keeps listing, even if they have expired.</extracomment>
        <translation>Die Untergrenze liegt bei %1 Prozent.</translation>
    </message>
    <message>
        <source>Only administrators may bypass the policy.</source>
        <translation>Nur Administratoren dürfen die Richtlinie umgehen.</translation>
    </message>
    <message>
        <source>Only administrators and %1 may bypass the policy.</source>
        <translation>Nur Administratoren und %1 dürfen die Richtlinie umgehen.</translation>
    </message>
    <message>
        <source>The policy “%1” protects this application.</source>
        <translation>Die Richtlinie „%1“ schützt diese Anwendung.</translation>
    </message>
    <message>
        <source>%1% floor</source>
        <extracomment>Here and in the next two texts: what a policy requires, in very few words.</extracomment>
        <translation>Untergrenze %1 %</translation>
    </message>
    <message numerus="yes">
        <source>%Ln approval(s)</source>
        <translation>
            <numerusform>%Ln Genehmigung</numerusform>
            <numerusform>%Ln Genehmigungen</numerusform>
        </translation>
    </message>
    <message>
        <source>Rollouts</source>
        <translation>Rollouts</translation>
    </message>
    <message>
        <source>The other policies have not been read, so it is not known whether protection is lost.</source>
        <translation>Die anderen Richtlinien wurden nicht gelesen. Daher ist unbekannt, ob Schutz verloren geht.</translation>
    </message>
    <message>
        <source>%1 loses these rules of the policy “%2”: %3</source>
        <extracomment>%1: a path such as /app/prod-*. %3: sentences such as &quot;Each change needs 2 approvals.&quot;</extracomment>
        <translation>%1 verliert diese Regeln der Richtlinie „%2“: %3</translation>
    </message>
    <message>
        <source>%1 may no longer change %2 in an emergency.</source>
        <extracomment>%1: names of tokens or people. %2: a path such as /app/prod-*.</extracomment>
        <translation>Für %1 entfällt das Recht, %2 im Notfall zu ändern.</translation>
    </message>
    <message>
        <source>The restart budget is %1.</source>
        <extracomment>%1: a number of instances or a percentage.</extracomment>
        <translation>Das Neustartbudget beträgt %1.</translation>
    </message>
    <message>
        <source>Budget %1</source>
        <extracomment>What a policy requires, in very few words. The restart budget is a number of instances or a percentage.</extracomment>
        <translation>Budget %1</translation>
    </message>
    <message>
        <source>%1% floor, budget %2</source>
        <translation>Untergrenze %1 %, Budget %2</translation>
    </message>
    <message>
        <source>Only the instances in %1 count for rollouts and reverts.</source>
        <extracomment>%1: paths of services, such as /srv/prod-*.</extracomment>
        <translation>Für Rollouts und Rücknahmen zählen nur die Instanzen in %1.</translation>
    </message>
</context>
<context>
    <name>nesoi::ProposalReview</name>
    <message>
        <source>Steps: %1 of the instances. Bake time: %2.</source>
        <extracomment>%1: such as &quot;1 → 25% → 100%&quot;; %2: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>Schritte: %1 der Instanzen. Beobachtungszeit: %2.</translation>
    </message>
    <message>
        <source>An instance has %1 to become healthy.</source>
        <extracomment>%1: a duration, such as &quot;60 s&quot;.</extracomment>
        <translation>Eine Instanz muss nach %1 in Ordnung sein.</translation>
    </message>
    <message>
        <source>The sites take these steps in waves: %1.</source>
        <extracomment>%1: names of sites, such as &quot;eu → us&quot;.</extracomment>
        <translation>Die Standorte durchlaufen diese Schritte in Wellen: %1.</translation>
    </message>
    <message>
        <source>The waves reach %1 of the sites.</source>
        <extracomment>%1: such as &quot;1 → 10% → 100%&quot;.</extracomment>
        <translation>Die Wellen erreichen %1 der Standorte.</translation>
    </message>
    <message>
        <source>This metric must not exceed %L1: %2</source>
        <extracomment>%1: a number; %2: a query for Prometheus.</extracomment>
        <translation>Diese Metrik darf %L1 nicht überschreiten: %2</translation>
    </message>
    <message>
        <source>Instances that have refused this version try it again.</source>
        <translation>Instanzen, die diese Version verweigert haben, versuchen sie erneut.</translation>
    </message>
    <message>
        <source>The first step changes all instances with the label %1, instead of one canary.</source>
        <translation>Der erste Schritt ändert alle Instanzen mit dem Label %1 statt eines Canarys.</translation>
    </message>
    <message>
        <source>All instances get the change in one step, without a canary.</source>
        <translation>Alle Instanzen erhalten die Änderung in einem Schritt, ohne Canary.</translation>
    </message>
    <message>
        <source>The first step changes %1 of the instances, instead of one canary.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>Der erste Schritt ändert %1 der Instanzen statt eines Canarys.</translation>
    </message>
    <message>
        <source>There is no bake time, so a failure that takes a moment is not rolled back.</source>
        <translation>Ohne Beobachtungszeit führt ein verzögerter Fehler zu keinem Rollback.</translation>
    </message>
    <message>
        <source>Each step is watched for only %1.</source>
        <extracomment>%1: a duration, such as &quot;5 s&quot;.</extracomment>
        <translation>Jeder Schritt wird nur %1 lang beobachtet.</translation>
    </message>
    <message>
        <source>In each service, %1 of the instances may be unavailable at the same time.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>In jedem Dienst dürfen %1 der Instanzen gleichzeitig ausfallen.</translation>
    </message>
    <message>
        <source>After the first step, %1 of the instances may fail without a rollback.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>Nach dem ersten Schritt dürfen %1 der Instanzen ohne Rollback fehlschlagen.</translation>
    </message>
    <message>
        <source>The rollout may leave out %1 of the sites if they cannot be reached.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>Der Rollout darf %1 der Standorte auslassen, wenn sie nicht erreichbar sind.</translation>
    </message>
    <message>
        <source>If no instance can try the change, it is stored untested, like a direct write.</source>
        <translation>Kann keine Instanz die Änderung testen, wird sie ungetestet gespeichert, wie bei einer direkten Änderung.</translation>
    </message>
    <message>
        <source>Urgent rollout: it skips the approvals, the metric and the minimum bake time of the policy.</source>
        <translation>Dringender Rollout: Er übergeht Genehmigungen, Metrik und Mindestbeobachtungszeit der Richtlinie.</translation>
    </message>
    <message>
        <source>You cannot approve on a read-only connection.</source>
        <translation>Über eine schreibgeschützte Verbindung können Sie nicht genehmigen.</translation>
    </message>
    <message>
        <source>Another person must approve your change.</source>
        <translation>Eine andere Person muss Ihre Änderung genehmigen.</translation>
    </message>
    <message>
        <source>You have approved this change.</source>
        <translation>Sie haben diese Änderung genehmigt.</translation>
    </message>
    <message>
        <source>Sign in to approve this change.</source>
        <translation>Melden Sie sich an, um diese Änderung zu genehmigen.</translation>
    </message>
    <message>
        <source>You are not an approver. Ask one of these: %1</source>
        <extracomment>%1: names of tokens or persons.</extracomment>
        <translation>Sie dürfen nicht genehmigen. Wenden Sie sich an: %1</translation>
    </message>
    <message>
        <source>To approve, you need write permission on the application.</source>
        <translation>Zum Genehmigen brauchen Sie die Schreibberechtigung für die Anwendung.</translation>
    </message>
    <message>
        <source>These instances may pass without loading the file: %1.</source>
        <translation>Diese Instanzen könnten bestehen, ohne die Datei zu laden: %1.</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>Diese Standorte haben keine laufende Instanz: %1.</translation>
    </message>
    <message>
        <source>These services get the change untested: %1.</source>
        <translation>Diese Dienste erhalten die Änderung ungetestet: %1.</translation>
    </message>
    <message>
        <source>No instance can try these patches: %1.</source>
        <translation>Keine Instanz kann diese Patches ausprobieren: %1.</translation>
    </message>
    <message>
        <source>No instance can try the change now, so it fails if it is approved. Wait until one is back.</source>
        <translation>Zurzeit kann keine Instanz die Änderung ausprobieren, deshalb scheitert sie, wenn sie genehmigt wird. Warten Sie, bis wieder eine läuft.</translation>
    </message>
    <message>
        <source>No instance could try the change when it was proposed.</source>
        <translation>Als die Änderung vorgeschlagen wurde, konnte keine Instanz sie ausprobieren.</translation>
    </message>
    <message>
        <source>A restart of these instances interrupts their services: %1.</source>
        <translation>Ein Neustart dieser Instanzen unterbricht ihre Dienste: %1.</translation>
    </message>
    <message>
        <source>These instances are out of service, and get the change without trying it: %1.</source>
        <translation>Diese Instanzen sind außer Betrieb und erhalten die Änderung, ohne sie zu testen: %1.</translation>
    </message>
    <message>
        <source>The change pins values that %1 has stored for these secrets: %2.</source>
        <translation>Die Änderung legt Werte fest, die %1 für diese Secrets gespeichert hat: %2.</translation>
    </message>
</context>
<context>
    <name>nesoi::ProviderPane</name>
    <message>
        <source>Issuer</source>
        <extracomment>The URL of an OpenID provider.</extracomment>
        <translation>Aussteller</translation>
    </message>
    <message>
        <source>Client ID</source>
        <translation>Client-ID</translation>
    </message>
    <message>
        <source>Scopes</source>
        <translation>Scopes</translation>
    </message>
    <message>
        <source>CA file</source>
        <translation>CA-Datei</translation>
    </message>
    <message>
        <source>only for a private CA</source>
        <translation>nur bei einer privaten CA</translation>
    </message>
    <message>
        <source>Open this page in your browser, and confirm the code.</source>
        <translation>Öffnen Sie diese Seite im Browser und bestätigen Sie den Code.</translation>
    </message>
    <message>
        <source>Open Page</source>
        <translation>Seite öffnen</translation>
    </message>
    <message>
        <source>only if the provider needs one</source>
        <translation>nur wenn der Anbieter eines verlangt</translation>
    </message>
    <message>
        <source>Client secret</source>
        <translation>Client-Secret</translation>
    </message>
    <message>
        <source>Token name</source>
        <translation>Token-Name</translation>
    </message>
    <message>
        <source>only to choose among several tokens</source>
        <translation>nur zur Wahl zwischen mehreren Tokens</translation>
    </message>
</context>
<context>
    <name>nesoi::RemoveNodeDialog</name>
    <message>
        <source>Remove the node %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Knoten %1 entfernen?</translation>
    </message>
    <message>
        <source>Never remove a node that is still running behind a network partition, or both sides will have a majority.</source>
        <translation>Entfernen Sie nie einen Knoten, der hinter einer Netzwerkpartition noch läuft. Sonst haben beide Seiten eine Mehrheit.</translation>
    </message>
    <message>
        <source>The node will no longer count towards the majority, unless it returns.</source>
        <translation>Der Knoten zählt nicht mehr zur Mehrheit, außer er kehrt zurück.</translation>
    </message>
    <message>
        <source>You are connected to a node that is cut off, so the nodes that seem dead may be running.</source>
        <translation>Sie sind mit einem abgeschnittenen Knoten verbunden. Scheinbar tote Knoten laufen eventuell noch.</translation>
    </message>
    <message>
        <source>&amp;Remove Node</source>
        <translation>Knoten &amp;entfernen</translation>
    </message>
    <message>
        <source>The node %1 was removed.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Der Knoten %1 wurde entfernt.</translation>
    </message>
    <message>
        <source>You cannot remove the node, because this connection is read-only.</source>
        <translation>Sie können den Knoten nicht entfernen, weil diese Verbindung schreibgeschützt ist.</translation>
    </message>
    <message>
        <source>Only an administrator can remove the node.</source>
        <translation>Nur ein Administrator kann den Knoten entfernen.</translation>
    </message>
    <message>
        <source>To remove the node, connect to a node of release 0.2.0 or later.</source>
        <translation>Verbinden Sie sich zum Entfernen mit einem Knoten ab Release 0.2.0.</translation>
    </message>
</context>
<context>
    <name>nesoi::RenameDialog</name>
    <message>
        <source>Rename %1</source>
        <extracomment>%1: name of an application, a host or a web-hook.</extracomment>
        <translation>%1 umbenennen</translation>
    </message>
    <message>
        <source>&amp;New name</source>
        <translation>&amp;Neuer Name</translation>
    </message>
    <message>
        <source>&amp;Review…</source>
        <extracomment>Button: shows what the new name changes, before anything is sent.</extracomment>
        <translation>&amp;Prüfen…</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestDialog</name>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>Grund, für den Verlauf (optional)</translation>
    </message>
    <message>
        <source>The request may have succeeded. It is safe to repeat it.</source>
        <translation>Die Anfrage war möglicherweise erfolgreich. Sie können sie gefahrlos wiederholen.</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestQueue</name>
    <message>
        <source>The response of the node is incomplete.</source>
        <translation>Die Antwort des Knotens ist unvollständig.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceBrowser</name>
    <message>
        <source>Select a single one to see its content.</source>
        <translation>Wählen Sie einen einzelnen Eintrag, um seinen Inhalt zu sehen.</translation>
    </message>
    <message>
        <source>Dupl&amp;icate…</source>
        <translation>&amp;Duplizieren…</translation>
    </message>
    <message>
        <source>R&amp;ename…</source>
        <translation>Um&amp;benennen…</translation>
    </message>
    <message>
        <source>De&amp;lete…</source>
        <translation>&amp;Löschen…</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>&amp;Importieren…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xportieren…</translation>
    </message>
    <message>
        <source>&amp;Filter the List</source>
        <extracomment>Moves the focus to the field that filters the list.</extracomment>
        <translation>Liste &amp;filtern</translation>
    </message>
    <message>
        <source>&amp;Switch Between List and Text</source>
        <extracomment>Moves the focus between the list and the text beside or below it.</extracomment>
        <translation>Zwischen &amp;Liste und Text wechseln</translation>
    </message>
    <message>
        <source>Cop&amp;y to Another Cluster…</source>
        <extracomment>Copies a resource, after the user has chosen the cluster and seen the difference.</extracomment>
        <translation>In anderen Cluster ko&amp;pieren…</translation>
    </message>
    <message>
        <source>Compare These Applications</source>
        <translation>Diese Anwendungen vergleichen</translation>
    </message>
    <message>
        <source>Compare With Another Application…</source>
        <translation>Mit anderer Anwendung vergleichen…</translation>
    </message>
    <message>
        <source>An export leaves out the web-hooks for a prefix. Only a backup keeps them.</source>
        <translation>Ein Export lässt die Web-Hooks für ein Präfix aus. Nur ein Backup enthält sie.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceCommands</name>
    <message>
        <source>Application</source>
        <translation>Anwendung</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Dienst</translation>
    </message>
    <message>
        <source>Host of %1</source>
        <extracomment>%1 is the name of a service.</extracomment>
        <translation>Host von %1</translation>
    </message>
    <message>
        <source>Web-hook of %1</source>
        <extracomment>%1 is the name of an application or a service.</extracomment>
        <translation>Web-Hook von %1</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceEditor</name>
    <message>
        <source>The path was copied.</source>
        <translation>Der Pfad wurde kopiert.</translation>
    </message>
    <message>
        <source>The command that reads it was copied.</source>
        <translation>Der Befehl zum Lesen wurde kopiert.</translation>
    </message>
    <message>
        <source>The command that writes it was copied.</source>
        <translation>Der Befehl zum Schreiben wurde kopiert.</translation>
    </message>
    <message>
        <source>JSON of %1</source>
        <translation>JSON von %1</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 gibt es nicht</translation>
    </message>
    <message>
        <source>It may have been deleted.</source>
        <translation>Die Ressource wurde möglicherweise gelöscht.</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 konnte nicht gelesen werden</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>While a resource is being read. %1: its path.</extracomment>
        <translation>Lese %1…</translation>
    </message>
    <message>
        <source>Saving…</source>
        <extracomment>Beside the name of a resource: its changes are being sent to the node.</extracomment>
        <translation>Speichere…</translation>
    </message>
    <message>
        <source>Edited</source>
        <extracomment>Beside the name of a resource: it has unsaved changes.</extracomment>
        <translation>Bearbeitet</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <extracomment>Shows the changes to a resource before they are sent.</extracomment>
        <translation>&amp;Speichern…</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <translation>Änderungen &amp;verwerfen</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges the user&apos;s own changes with those that another user made meanwhile.</extracomment>
        <translation>&amp;Zusammenführen…</translation>
    </message>
    <message>
        <source>Show What &amp;Changed Elsewhere</source>
        <translation>&amp;Anderswo Geändertes zeigen</translation>
    </message>
    <message>
        <source>Copy Pat&amp;h</source>
        <translation>&amp;Pfad kopieren</translation>
    </message>
    <message>
        <source>Copy as curl (&amp;GET)</source>
        <extracomment>curl is a program; GET is an HTTP method.</extracomment>
        <translation>Als curl kopieren (&amp;GET)</translation>
    </message>
    <message>
        <source>Copy as curl (PUT)</source>
        <extracomment>curl is a program; PUT is an HTTP method.</extracomment>
        <translation>Als curl kopieren (PU&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Read Again</source>
        <translation>Neu &amp;laden</translation>
    </message>
    <message>
        <source>Save…</source>
        <extracomment>Button: shows the changes to a resource before they are sent.</extracomment>
        <translation>Speichern…</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent (%1)</source>
        <translation>Zeigt den Unterschied, bevor etwas gesendet wird (%1)</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Reverts to the version stored on the node. You can undo this.</source>
        <translation>Kehrt zum Stand auf dem Knoten zurück; kann rückgängig gemacht werden</translation>
    </message>
    <message>
        <source>More</source>
        <extracomment>Button: opens a menu with more actions.</extracomment>
        <translation>Mehr</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <extracomment>Shows all versions of a resource.</extracomment>
        <translation>&amp;Verlauf</translation>
    </message>
    <message>
        <source>Schema</source>
        <extracomment>Tab: the JSON Schema of an application.</extracomment>
        <translation>Schema</translation>
    </message>
    <message>
        <source>Propose…</source>
        <extracomment>Button: shows a change, and then asks other people to approve it.</extracomment>
        <translation>Vorschlagen…</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceForm</name>
    <message>
        <source>The form cannot show this text, because it is not valid JSON. Correct the text first.</source>
        <translation>Das Formular kann diesen Text nicht zeigen, weil er kein gültiges JSON ist. Korrigieren Sie zuerst den Text.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceHeader</name>
    <message>
        <source>Updated %1</source>
        <extracomment>When a resource was last written. %1: such as &quot;3 minutes ago&quot;.</extracomment>
        <translation>Stand: %1</translation>
    </message>
    <message>
        <source>Changed by %1</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>Geändert von %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceList</name>
    <message>
        <source>%1 of %2</source>
        <comment>Counts of resources: those that match, all</comment>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Nothing matches “%1”</source>
        <extracomment>%1: the text in the filter field.</extracomment>
        <translation>Nichts passt zu „%1“</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Nicht verbunden</translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>Alle zeigen</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>Diese Verbindung ist schreibgeschützt</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>Kein Zugriff</translation>
    </message>
    <message>
        <source>None that you have permission to read</source>
        <translation>Nichts, was Sie lesen dürfen</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceOperations</name>
    <message>
        <source>Duplicate Application</source>
        <translation>Anwendung duplizieren</translation>
    </message>
    <message>
        <source>New Application</source>
        <translation>Neue Anwendung</translation>
    </message>
    <message>
        <source>Duplicate Host</source>
        <translation>Host duplizieren</translation>
    </message>
    <message>
        <source>New Host</source>
        <translation>Neuer Host</translation>
    </message>
    <message>
        <source>Duplicate Web-hook</source>
        <translation>Web-Hook duplizieren</translation>
    </message>
    <message>
        <source>New Web-hook</source>
        <translation>Neuer Web-Hook</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Name</translation>
    </message>
    <message>
        <source>%1 was created</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 wurde angelegt</translation>
    </message>
    <message>
        <source>New Service</source>
        <translation>Neuer Dienst</translation>
    </message>
    <message>
        <source>Name of the &amp;service</source>
        <translation>Name des &amp;Dienstes</translation>
    </message>
    <message>
        <source>Its first &amp;host</source>
        <extracomment>Label of a field, in a dialog that also asks for the name of the service.</extracomment>
        <translation>Sein erster &amp;Host</translation>
    </message>
    <message>
        <source>New Token</source>
        <translation>Neues Token</translation>
    </message>
    <message>
        <source>Your unsent changes are deleted as well. Undo cannot restore them.</source>
        <translation>Ihre nicht gesendeten Änderungen werden ebenfalls gelöscht. „Rückgängig“ kann sie nicht wiederherstellen.</translation>
    </message>
    <message>
        <source>New Policy</source>
        <translation>Neue Richtlinie</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceWriter</name>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the token is yours, rotate it to get a secret.</source>
        <extracomment>%1: path of a token.</extracomment>
        <translation>%1 existiert, vielleicht weil diese Anfrage zweimal angekommen ist. Wenn es Ihr Token ist, rotieren Sie es, um ein Secret zu erhalten.</translation>
    </message>
    <message>
        <source>The same change is already in the history, followed by another one. Check the history before you send it again.</source>
        <translation>Dieselbe Änderung steht bereits im Verlauf, gefolgt von einer weiteren. Prüfen Sie den Verlauf, bevor Sie sie erneut senden.</translation>
    </message>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the web-hook is yours, open it and enter its secret again.</source>
        <extracomment>%1: path of a web-hook.</extracomment>
        <translation>%1 existiert, vielleicht weil diese Anfrage zweimal angekommen ist. Wenn es Ihr Web-Hook ist, öffnen Sie ihn und geben Sie sein Secret erneut ein.</translation>
    </message>
</context>
<context>
    <name>nesoi::RightsNotice</name>
    <message>
        <source>Your token has permission to read only some applications.</source>
        <translation>Ihr Token darf nur bestimmte Anwendungen lesen.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read applications.</source>
        <translation>Ihr Token darf keine Anwendungen lesen.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some services.</source>
        <translation>Ihr Token darf nur bestimmte Dienste lesen.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read services.</source>
        <translation>Ihr Token darf keine Dienste lesen.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some web-hooks.</source>
        <translation>Ihr Token darf nur bestimmte Web-Hooks lesen.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read web-hooks.</source>
        <translation>Ihr Token darf keine Web-Hooks lesen.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some resources.</source>
        <translation>Ihr Token darf nur bestimmte Ressourcen lesen.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read any resource.</source>
        <translation>Ihr Token darf keine Ressourcen lesen.</translation>
    </message>
    <message>
        <source>Your token has permission to read only a part of %1.</source>
        <extracomment>%1 is a path such as /srv/shop.</extracomment>
        <translation>Ihr Token darf nur einen Teil von %1 lesen.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read %1.</source>
        <translation>Ihr Token darf %1 nicht lesen.</translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>Anmelden…</translation>
    </message>
    <message>
        <source>Use Another Token…</source>
        <translation>Anderes Token verwenden…</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutFields</name>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>How many instances have the change after each step, as increasing counts or percentages.</source>
        <translation>Wie viele Instanzen die Änderung nach jedem Schritt haben: aufsteigende Zahlen oder Prozentwerte.</translation>
    </message>
    <message>
        <source>Canary label</source>
        <translation>Canary-Label</translation>
    </message>
    <message>
        <source>The instances with this label get the change first.</source>
        <translation>Die Instanzen mit diesem Label erhalten die Änderung zuerst.</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>Wellen</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>Die Labels der Standorte in der Reihenfolge ihrer Änderung, etwa „eu,us“ oder „pilot,shop-*“.</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>Standorte nach jeder Welle</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>Steigende Anzahlen oder Prozentsätze, etwa „1,10%,100%“. Standardmäßig ist jeder Standort eine Welle.</translation>
    </message>
    <message>
        <source>Bake time in seconds</source>
        <extracomment>How long the instances of a rollout&apos;s step must stay healthy.</extracomment>
        <translation>Beobachtungszeit in Sekunden</translation>
    </message>
    <message>
        <source>How long the instances of a step must stay healthy.</source>
        <translation>Wie lange die Instanzen eines Schritts fehlerfrei laufen müssen.</translation>
    </message>
    <message>
        <source>Timeout in seconds</source>
        <translation>Timeout in Sekunden</translation>
    </message>
    <message>
        <source>How long an instance may take to become healthy with the change.</source>
        <translation>Wie lange eine Instanz brauchen darf, bis sie mit der Änderung betriebsbereit ist.</translation>
    </message>
    <message>
        <source>any</source>
        <extracomment>In a list of labels of instances: the rollout begins with no special label.</extracomment>
        <translation>beliebig</translation>
    </message>
    <message>
        <source>automatic</source>
        <extracomment>In the empty field for a timeout: the cluster chooses it.</extracomment>
        <translation>automatisch</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>In the empty field for the waves of a rollout.</extracomment>
        <translation>keine</translation>
    </message>
    <message>
        <source>The policy requires a bake time of at least %L1 s.</source>
        <translation>Die Richtlinie verlangt eine Beobachtungszeit von mindestens %L1 s.</translation>
    </message>
    <message>
        <source>Correct the field “%1”. %2</source>
        <extracomment>%1: title of a field. %2: a sentence that explains it.</extracomment>
        <translation>Korrigieren Sie das Feld „%1“. %2</translation>
    </message>
    <message>
        <source>Add Wave</source>
        <extracomment>Button: opens a list of labels. The chosen one becomes the next wave of a rollout.</extracomment>
        <translation>Neue Welle</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>%1: title of a field. %2: its value.</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>No running instance is known in these waves: %1</source>
        <extracomment>%1: one or more labels.</extracomment>
        <translation>In diesen Wellen ist keine laufende Instanz bekannt: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutMetrics</name>
    <message>
        <source>not measured yet</source>
        <translation>noch nicht gemessen</translation>
    </message>
    <message>
        <source>latest value %L1</source>
        <translation>letzter Wert %L1</translation>
    </message>
    <message>
        <source>no value (%1)</source>
        <extracomment>Of a metric. %1: English text that says why.</extracomment>
        <translation>kein Wert (%1)</translation>
    </message>
    <message>
        <source>worst value %L1</source>
        <translation>schlechtester Wert %L1</translation>
    </message>
    <message>
        <source>lower limit %L1</source>
        <translation>unterer Grenzwert %L1</translation>
    </message>
    <message>
        <source>upper limit %L1</source>
        <translation>oberer Grenzwert %L1</translation>
    </message>
    <message>
        <source>below the limit</source>
        <translation>unter dem Grenzwert</translation>
    </message>
    <message>
        <source>above the limit</source>
        <translation>über dem Grenzwert</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutPlans</name>
    <message>
        <source>Promote the rollout of %1</source>
        <translation>Rollout von %1 auf alle ausweiten</translation>
    </message>
    <message>
        <source>Promote</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>Auf alle ausweiten</translation>
    </message>
    <message>
        <source>All instances get the change at once. It will no longer be rolled back if one of them fails.</source>
        <translation>Alle Instanzen erhalten die Änderung sofort. Sie wird nicht mehr zurückgerollt, wenn sie bei einer davon fehlschlägt.</translation>
    </message>
    <message>
        <source>Abort the rollout of %1</source>
        <translation>Rollout von %1 stoppen</translation>
    </message>
    <message>
        <source>Abort Rollout</source>
        <translation>Rollout stoppen</translation>
    </message>
    <message>
        <source>Only the instances that are trying the change are rolled back. The application stays as it is.</source>
        <translation>Nur Instanzen, die die Änderung testen, werden zurückgerollt. Die Anwendung bleibt unverändert.</translation>
    </message>
    <message>
        <source>Healthy instances are rolled back in batches, so that the service stays available.</source>
        <translation>Fehlerfreie Instanzen werden gruppenweise zurückgerollt, damit der Dienst verfügbar bleibt.</translation>
    </message>
    <message>
        <source>Approve the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Änderung von %1 genehmigen</translation>
    </message>
    <message>
        <source>Reject the change of %1</source>
        <translation>Änderung von %1 ablehnen</translation>
    </message>
    <message>
        <source>Approve</source>
        <translation>Genehmigen</translation>
    </message>
    <message>
        <source>Reject</source>
        <translation>Ablehnen</translation>
    </message>
    <message>
        <source>The rollout starts as soon as the change has all its approvals.</source>
        <translation>Der Rollout startet, sobald die Änderung alle Genehmigungen hat.</translation>
    </message>
    <message>
        <source>The proposal ends, and its author sees your reason.</source>
        <translation>Der Vorschlag endet, und sein Autor sieht Ihren Grund.</translation>
    </message>
    <message>
        <source>Hurry the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Änderung von %1 beschleunigen</translation>
    </message>
    <message>
        <source>Give It to All Now</source>
        <translation>Jetzt an alle geben</translation>
    </message>
    <message>
        <source>All instances get the stored version at once, so the service may be interrupted. This is an emergency write.</source>
        <translation>Alle Instanzen erhalten die gespeicherte Version gleichzeitig, daher kann der Dienst unterbrochen werden. Dies ist eine Notfalländerung.</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>Diese Ressource wurde inzwischen geändert.</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutStepBars</name>
    <message numerus="yes">
        <source>Step %L1: %Ln instance(s)</source>
        <translation>
            <numerusform>Schritt %L1: %Ln Instanz</numerusform>
            <numerusform>Schritt %L1: %Ln Instanzen</numerusform>
        </translation>
    </message>
    <message>
        <source>The progress of this step is not known, because not all of its hosts were read.</source>
        <translation>Der Fortschritt dieses Schritts ist unbekannt, da nicht alle seine Hosts gelesen wurden.</translation>
    </message>
    <message>
        <source>Instances that are healthy with the change: %L1 of %L2.</source>
        <translation>Instanzen, die mit der Änderung fehlerfrei laufen: %L1 von %L2.</translation>
    </message>
    <message>
        <source>Waiting for the leader to confirm the step.</source>
        <translation>Wartet darauf, dass der Leader den Schritt bestätigt.</translation>
    </message>
    <message>
        <source>Bake time left: about %1.</source>
        <extracomment>%1: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>Verbleibende Beobachtungszeit: etwa %1.</translation>
    </message>
    <message>
        <source>%1 (lost)</source>
        <extracomment>%1: name of a site, such as a data centre, that cannot be reached.</extracomment>
        <translation>%1 (unerreichbar)</translation>
    </message>
    <message>
        <source>no site</source>
        <extracomment>Caption of the step of a rollout whose instances belong to no site, such as a data centre.</extracomment>
        <translation>ohne Standort</translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln instance(s)</source>
        <extracomment>Caption of a step of a rollout. %1: names of sites.</extracomment>
        <translation>
            <numerusform>%1: %Ln Instanz</numerusform>
            <numerusform>%1: %Ln Instanzen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutView</name>
    <message>
        <source>Skipped because not alive: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Übersprungen, weil nicht aktiv: %1</translation>
    </message>
    <message>
        <source>Skipped because nesoi is too old: %1</source>
        <translation>Übersprungen, weil nesoi zu alt ist: %1</translation>
    </message>
    <message>
        <source>Skipped because it does not reload: %1</source>
        <translation>Übersprungen, weil die Konfiguration nicht neu geladen wird: %1</translation>
    </message>
    <message>
        <source>Skipped: %1</source>
        <translation>Übersprungen: %1</translation>
    </message>
    <message>
        <source>%1 has failed. %2</source>
        <extracomment>%1: name of a host; %2: a sentence about it, such as &quot;Its check fails since the change.&quot;</extracomment>
        <translation>Fehler bei %1. %2</translation>
    </message>
    <message>
        <source>The rollout has not changed the application.</source>
        <translation>Der Rollout hat die Anwendung nicht geändert.</translation>
    </message>
    <message>
        <source>Rollout in step %1 of %2</source>
        <translation>Rollout in Schritt %1 von %2</translation>
    </message>
    <message>
        <source>Being promoted</source>
        <extracomment>State of a rollout: its change is about to be stored for all instances.</extracomment>
        <translation>Wird auf alle ausgeweitet</translation>
    </message>
    <message>
        <source>Promoted</source>
        <extracomment>State of a rollout: its change was stored for all instances.</extracomment>
        <translation>Auf alle ausgeweitet</translation>
    </message>
    <message>
        <source>The change was stored.</source>
        <translation>Die Änderung wurde gespeichert.</translation>
    </message>
    <message>
        <source>Rolled back in step %1 of %2</source>
        <extracomment>State of a rollout: an instance has failed, so the change was withdrawn.</extracomment>
        <translation>Zurückgerollt in Schritt %1 von %2</translation>
    </message>
    <message>
        <source>Aborted in step %1 of %2</source>
        <translation>Gestoppt in Schritt %1 von %2</translation>
    </message>
    <message>
        <source>Superseded in step %1 of %2</source>
        <translation>Abgelöst in Schritt %1 von %2</translation>
    </message>
    <message>
        <source>Another change to the application has ended the rollout.</source>
        <translation>Eine andere Änderung der Anwendung hat den Rollout beendet.</translation>
    </message>
    <message>
        <source>This node is too old for rollouts and schemas</source>
        <translation>Dieser Knoten ist zu alt für Rollouts und Schemas</translation>
    </message>
    <message>
        <source>Upgrade all nodes to use them.</source>
        <translation>Aktualisieren Sie alle Knoten, um diese Funktionen zu nutzen.</translation>
    </message>
    <message>
        <source>The rollout cannot be read</source>
        <translation>Der Rollout kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>Your token does not have permission to read it.</source>
        <translation>Ihr Token darf ihn nicht lesen.</translation>
    </message>
    <message>
        <source>Started by %1, %2.</source>
        <extracomment>About a rollout. %1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>Gestartet von %1, %2.</translation>
    </message>
    <message>
        <source>Roll Out…</source>
        <extracomment>Gives the edited configuration to the instances, step by step.</extracomment>
        <translation>Ausrollen…</translation>
    </message>
    <message>
        <source>Gives your edits to a few instances first, if no other rollout is running</source>
        <translation>Verteilt Ihre Änderungen zuerst an wenige Instanzen, sofern kein anderer Rollout läuft</translation>
    </message>
    <message>
        <source>Promote…</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>Auf alle ausweiten…</translation>
    </message>
    <message>
        <source>Abort…</source>
        <translation>Rollout stoppen…</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>Rückgängig machen…</translation>
    </message>
    <message>
        <source>Edit This Change</source>
        <translation>Änderung bearbeiten</translation>
    </message>
    <message>
        <source>Some instances are trying another configuration. Saving a change ends the rollout.</source>
        <translation>Einige Instanzen testen eine andere Konfiguration. Wenn Sie eine Änderung speichern, endet der Rollout.</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Zeigen</translation>
    </message>
    <message>
        <source>Save or discard your edits first.</source>
        <translation>Speichern oder verwerfen Sie zuerst Ihre Änderungen.</translation>
    </message>
    <message>
        <source>This rollout has ended.</source>
        <translation>Dieser Rollout ist beendet.</translation>
    </message>
    <message>
        <source>Skipped because out of service: %1</source>
        <translation>Übersprungen, weil außer Betrieb: %1</translation>
    </message>
    <message>
        <source>Skipped because stopped: %1</source>
        <translation>Übersprungen, weil gestoppt: %1</translation>
    </message>
    <message>
        <source>Not rolled back yet: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Noch nicht zurückgerollt: %1</translation>
    </message>
    <message>
        <source>Failed, but tolerated: %1</source>
        <extracomment>%1: names of hosts. The rollout has continued in spite of their failure.</extracomment>
        <translation>Fehlgeschlagen, aber toleriert: %1</translation>
    </message>
    <message>
        <source>Cannot show that the file was loaded: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Ohne Nachweis, dass die Datei geladen wurde: %1</translation>
    </message>
    <message>
        <source>Not in batches because nesoi is too old: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Nicht gruppenweise, weil nesoi zu alt ist: %1</translation>
    </message>
    <message>
        <source>A node is too old for batches, so all instances of a step change at once.</source>
        <translation>Ein Knoten ist zu alt für Gruppen, daher wechseln alle Instanzen eines Schritts gleichzeitig.</translation>
    </message>
    <message>
        <source>Skipped because its token may not read the application: %1</source>
        <translation>Übersprungen, weil das Token die Anwendung nicht lesen darf: %1</translation>
    </message>
    <message>
        <source>Another change has superseded the proposal</source>
        <translation>Eine andere Änderung hat den Vorschlag überholt</translation>
    </message>
    <message>
        <source>The rollout could not start</source>
        <translation>Der Rollout konnte nicht starten</translation>
    </message>
    <message>
        <source>Rejected by %1</source>
        <translation>Abgelehnt von %1</translation>
    </message>
    <message>
        <source>Stored untested, because no instance could try the change</source>
        <translation>Ungetestet gespeichert, da keine Instanz die Änderung testen konnte</translation>
    </message>
    <message>
        <source>Waiting for the leader to start the rollout</source>
        <translation>Wartet darauf, dass der Leader den Rollout startet</translation>
    </message>
    <message>
        <source>Waiting for approval (%L1 of %L2)</source>
        <extracomment>%1: how many approvals a change has; %2: how many it needs.</extracomment>
        <translation>Wartet auf Genehmigung (%L1 von %L2)</translation>
    </message>
    <message>
        <source>Approved by %1.</source>
        <translation>Genehmigt von %1.</translation>
    </message>
    <message>
        <source>Proposed by %1, %2.</source>
        <extracomment>%1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>Vorgeschlagen von %1, %2.</translation>
    </message>
    <message>
        <source>Approve…</source>
        <translation>Genehmigen…</translation>
    </message>
    <message>
        <source>Reject…</source>
        <translation>Ablehnen…</translation>
    </message>
    <message>
        <source>Skipped because the site cannot be reached: %1</source>
        <translation>Übersprungen, weil der Standort nicht erreichbar ist: %1</translation>
    </message>
    <message>
        <source>The site %1 could not be reached in time. Check its connection, and roll out again.</source>
        <extracomment>%1: name of a site, such as a data centre.</extracomment>
        <translation>Der Standort %1 war nicht rechtzeitig erreichbar. Prüfen Sie seine Verbindung, und rollen Sie erneut aus.</translation>
    </message>
    <message>
        <source>Lost sites: %1</source>
        <extracomment>%1: names of sites, such as data centres, that cannot be reached.</extracomment>
        <translation>Unerreichbare Standorte: %1</translation>
    </message>
    <message>
        <source>Skipped because the policy does not name its service: %1</source>
        <translation>Übersprungen, weil die Richtlinie den Dienst nicht nennt: %1</translation>
    </message>
    <message>
        <source>Reason for the change: %1</source>
        <translation>Grund der Änderung: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutWatch</name>
    <message>
        <source>Showing this rollout requires a newer release of the console.</source>
        <translation>Dafür ist eine neuere Konsole nötig.</translation>
    </message>
</context>
<context>
    <name>nesoi::RunningDiff</name>
    <message>
        <source>Before</source>
        <translation>Vorher</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Jetzt</translation>
    </message>
    <message>
        <source>With the rollout</source>
        <translation>Mit dem Rollout</translation>
    </message>
    <message>
        <source>Works (%1)</source>
        <extracomment>Titles of two versions of a configuration. %1: the name of the version, such as 3f9c2ab.</extracomment>
        <translation>Funktioniert (%1)</translation>
    </message>
    <message>
        <source>Running (%1)</source>
        <translation>Läuft (%1)</translation>
    </message>
    <message>
        <source>Stored (%1)</source>
        <translation>Gespeichert (%1)</translation>
    </message>
</context>
<context>
    <name>nesoi::SaveWatch</name>
    <message>
        <source>Your change of %1 was saved only on a node that is cut off or down</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Ihre Änderung von %1 wurde nur auf einem Knoten gespeichert, der abgeschnitten oder ausgefallen ist</translation>
    </message>
    <message>
        <source>Your change of %1 was overwritten by a write that had not seen it</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Ihre Änderung von %1 wurde von einem Schreibvorgang überschrieben, der sie nicht kannte</translation>
    </message>
    <message>
        <source>The console has kept your edit.</source>
        <translation>Die Konsole hat Ihre Bearbeitung aufbewahrt.</translation>
    </message>
    <message>
        <source>Apply Again…</source>
        <extracomment>Button: reviews a change again that has not reached the cluster.</extracomment>
        <translation>Erneut anwenden…</translation>
    </message>
</context>
<context>
    <name>nesoi::SearchPage</name>
    <message>
        <source>&amp;Stop</source>
        <extracomment>Button: stops a search.</extracomment>
        <translation>&amp;Stoppen</translation>
    </message>
    <message>
        <source>&amp;Search</source>
        <translation>&amp;Suchen</translation>
    </message>
    <message>
        <source>&amp;Replace…</source>
        <translation>&amp;Ersetzen…</translation>
    </message>
    <message>
        <source>Searched up to %1…</source>
        <extracomment>Progress of a search. %1: path of a resource.</extracomment>
        <translation>Bis %1 durchsucht…</translation>
    </message>
    <message>
        <source>There may be more results: the search stopped at %1.</source>
        <translation>Vielleicht gibt es mehr: die Suche endete bei %1.</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Suche…</translation>
    </message>
    <message>
        <source>The search has failed</source>
        <translation>Die Suche ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>Which resources contain a text?</source>
        <translation>Welche Ressourcen enthalten einen Text?</translation>
    </message>
    <message>
        <source>Search for a host name, for example. You can replace the text everywhere, and undo the replacement.</source>
        <translation>Etwa einen Hostnamen. Sie können ihn überall ersetzen und das auch rückgängig machen.</translation>
    </message>
    <message>
        <source>No resource contains “%1”</source>
        <translation>Keine Ressource enthält „%1“</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Suche</translation>
    </message>
    <message>
        <source>Text in configurations, endpoints, web-hooks…</source>
        <translation>Text in Konfigurationen, Endpunkten, Web-Hooks…</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>Suchtext</translation>
    </message>
    <message>
        <source>Where to search</source>
        <translation>Wo gesucht wird</translation>
    </message>
    <message>
        <source>Everywhere</source>
        <translation>Überall</translation>
    </message>
    <message>
        <source>Applications</source>
        <translation>Anwendungen</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Dienste</translation>
    </message>
    <message>
        <source>Web-hooks</source>
        <translation>Web-Hooks</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>G&amp;roß-/Kleinschreibung</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Ersetzen durch</translation>
    </message>
    <message>
        <source>Shows all differences before anything is sent</source>
        <translation>Zeigt alle Unterschiede, bevor etwas gesendet wird</translation>
    </message>
    <message>
        <source>Resources that contain the text</source>
        <translation>Ressourcen, die den Text enthalten</translation>
    </message>
    <message>
        <source>Searc&amp;h in Contents…</source>
        <extracomment>Opens the page that searches the contents of all resources.</extracomment>
        <translation>In I&amp;nhalten suchen…</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>Sie wurde gelöscht.</translation>
    </message>
    <message>
        <source>It has been changed since the search. Search again.</source>
        <translation>Sie wurde seit der Suche geändert. Suchen Sie erneut.</translation>
    </message>
    <message>
        <source>Replace “%1” with “%2”</source>
        <extracomment>%1 and %2 are texts in resources.</extracomment>
        <translation>„%1“ durch „%2“ ersetzen</translation>
    </message>
    <message>
        <source>The search is not complete. Other resources may contain the text, too.</source>
        <translation>Die Suche ist unvollständig. Auch andere Ressourcen können den Text enthalten.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Replace %Ln hit(s)…</source>
        <translation>
            <numerusform>%Ln Treffer &amp;ersetzen…</numerusform>
            <numerusform>%Ln Treffer &amp;ersetzen…</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 in %2.</source>
        <extracomment>%1: such as &quot;3 hits&quot;. %2: such as &quot;2 resources&quot;.</extracomment>
        <translation>%1 in %2.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln hit(s)</source>
        <translation>
            <numerusform>%Ln Treffer</numerusform>
            <numerusform>%Ln Treffer</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s)</source>
        <translation>
            <numerusform>%Ln Ressource</numerusform>
            <numerusform>%Ln Ressourcen</numerusform>
        </translation>
    </message>
    <message>
        <source>The search was stopped</source>
        <translation>Die Suche wurde gestoppt</translation>
    </message>
    <message>
        <source>No resource that you have permission to read contains “%1”</source>
        <translation>Nichts, was Sie lesen dürfen, enthält „%1“</translation>
    </message>
    <message>
        <source>Schemas and the secrets of web-hooks and tokens are not searched.</source>
        <translation>Schemas und die Secrets von Web-Hooks und Token werden nicht durchsucht.</translation>
    </message>
    <message>
        <source>&amp;Whole word</source>
        <translation>Ganzes &amp;Wort</translation>
    </message>
    <message>
        <source>&amp;All</source>
        <extracomment>Box above the hits of a search: all of them are to be replaced.</extracomment>
        <translation>A&amp;lle</translation>
    </message>
    <message>
        <source>Search &amp;More</source>
        <extracomment>Button: continues a search.</extracomment>
        <translation>We&amp;itersuchen</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Secrets zeigen</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretDetail</name>
    <message>
        <source>version destroyed or missing</source>
        <translation>Version vernichtet oder nicht vorhanden</translation>
    </message>
    <message>
        <source>in a running rollout</source>
        <translation>in einem laufenden Rollout</translation>
    </message>
    <message>
        <source>in a waiting proposal</source>
        <translation>in einem wartenden Vorschlag</translation>
    </message>
    <message>
        <source>latest version</source>
        <translation>neueste Version</translation>
    </message>
    <message>
        <source>older version</source>
        <translation>ältere Version</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <translation>%1 konnte nicht gelesen werden</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>&amp;Kopieren und schließen</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versionen</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>By</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Show Value</source>
        <translation>Wert zeigen</translation>
    </message>
    <message>
        <source>Roll Out This Version…</source>
        <translation>Diese Version ausrollen…</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Verwendet von</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Anwendung</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>Auch Anwendungen, die Ihr Token nicht lesen darf, verwenden dieses Secret.</translation>
    </message>
    <message>
        <source>To use this secret, write %1 in a configuration.</source>
        <translation>Um dieses Secret zu verwenden, schreiben Sie %1 in eine Konfiguration.</translation>
    </message>
    <message>
        <source>its programs may still use this version</source>
        <translation>ihre Programme verwenden diese Version eventuell noch</translation>
    </message>
    <message>
        <source>its instances may fall back to this version</source>
        <translation>ihre Instanzen können auf diese Version zurückfallen</translation>
    </message>
    <message>
        <source>its instances still use this version</source>
        <translation>ihre Instanzen verwenden diese Version noch</translation>
    </message>
    <message numerus="yes">
        <source>%Ln instance(s) still use this version</source>
        <translation>
            <numerusform>%Ln Instanz verwendet diese Version noch</numerusform>
            <numerusform>%Ln Instanzen verwenden diese Version noch</numerusform>
        </translation>
    </message>
    <message>
        <source>stored, but another version is still needed</source>
        <translation>gespeichert, aber eine andere Version wird noch gebraucht</translation>
    </message>
    <message>
        <source>stored; what runs is unknown</source>
        <translation>gespeichert; was läuft, ist unbekannt</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretField</name>
    <message>
        <source>set, but hidden</source>
        <extracomment>The web-hook has a secret, but the nodes never show it.</extracomment>
        <translation>gesetzt, aber verborgen</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>nicht gesetzt</translation>
    </message>
    <message>
        <source>New Secret</source>
        <extracomment>Button: creates a new secret for a web-hook.</extracomment>
        <translation>Neues Secret</translation>
    </message>
    <message>
        <source>Remove</source>
        <extracomment>Button: removes the secret of a web-hook.</extracomment>
        <translation>Entfernen</translation>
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
        <translation>Die Konsole liest einen Wert nur, wenn Sie ihn anfordern.</translation>
    </message>
    <message>
        <source>The list has only the secrets on which your token has a permission.</source>
        <translation>Die Liste enthält nur die Secrets, für die Ihr Token eine Berechtigung hat.</translation>
    </message>
    <message>
        <source>&amp;New Secret…</source>
        <translation>&amp;Neues Secret…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Verwendet von</translation>
    </message>
    <message>
        <source>There are no secrets yet</source>
        <translation>Es gibt noch keine Secrets</translation>
    </message>
    <message>
        <source>A secret keeps a password encrypted, and out of configurations and their history.</source>
        <translation>Ein Secret speichert ein Passwort verschlüsselt und hält es aus Konfigurationen und deren Verlauf heraus.</translation>
    </message>
    <message>
        <source>Reload Secrets</source>
        <translation>Secrets neu laden</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>Rotieren…</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Name</translation>
    </message>
    <message>
        <source>New Secret</source>
        <translation>Neues Secret</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>Auch Anwendungen, die Ihr Token nicht lesen darf, verwenden dieses Secret.</translation>
    </message>
    <message>
        <source>Another change of %1 is being rolled out, or waits for approvals.</source>
        <translation>Eine andere Änderung von %1 wird ausgerollt oder wartet auf Genehmigungen.</translation>
    </message>
    <message>
        <source>Your token has no write permission on %1.</source>
        <translation>Ihr Token hat keine Schreibberechtigung für %1.</translation>
    </message>
    <message>
        <source>No application uses this secret.</source>
        <translation>Keine Anwendung verwendet dieses Secret.</translation>
    </message>
    <message>
        <source>The value becomes a new version. Keep the old value valid until all rollouts have ended.</source>
        <translation>Der Wert wird zu einer neuen Version. Der alte Wert muss gültig bleiben, bis alle Rollouts beendet sind.</translation>
    </message>
    <message>
        <source>You can store a new version now, and roll it out later.</source>
        <translation>Sie können jetzt eine neue Version speichern und sie später ausrollen.</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>%1 rotieren</translation>
    </message>
    <message>
        <source>Store and Roll Out…</source>
        <translation>Speichern und ausrollen…</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored</source>
        <translation>Version %1 von %2 wurde gespeichert</translation>
    </message>
    <message>
        <source>Roll out version %1 of the secret %2</source>
        <translation>Version %1 des Secrets %2 ausrollen</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored just before yours</source>
        <extracomment>%1: a version. %2: path of a secret.</extracomment>
        <translation>Version %1 von %2 wurde kurz vor Ihrer gespeichert</translation>
    </message>
    <message>
        <source>Your request may have arrived twice. If so, both versions have the same value, and you need only the later one.</source>
        <translation>Ihre Anfrage ist vielleicht zweimal angekommen. Dann haben beide Versionen denselben Wert, und Sie brauchen nur die spätere.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceEffects</name>
    <message>
        <source>Hosts that stay in service in %1: %2</source>
        <extracomment>%1: name of a service. %2: names of hosts.</extracomment>
        <translation>Hosts, die in %1 in Betrieb bleiben: %2</translation>
    </message>
    <message>
        <source>%1 will have no host left that clients can use.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 hat danach keinen Host mehr, den Clients nutzen können.</translation>
    </message>
    <message>
        <source>%1 may have no host left. The console does not know all of its hosts.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 hat danach vielleicht keinen Host mehr. Die Konsole kennt nicht alle Hosts dieses Dienstes.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceHeader</name>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln Host</numerusform>
            <numerusform>%Ln Hosts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) alive</source>
        <extracomment>About a service. %1: how many of its hosts are alive; %n: how many hosts it has.</extracomment>
        <translation>
            <numerusform>%1 von %Ln Host aktiv</numerusform>
            <numerusform>%1 von %Ln Hosts aktiv</numerusform>
        </translation>
    </message>
    <message>
        <source>no master</source>
        <extracomment>About a service: none of its hosts claims to be the master.</extracomment>
        <translation>kein Master</translation>
    </message>
    <message>
        <source>master: %1</source>
        <extracomment>About a service. %1: the host that clients trust as the master.</extracomment>
        <translation>Master: %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired</source>
        <extracomment>Number of a service&apos;s hosts that were not refreshed within their lifetime (TTL).</extracomment>
        <translation>
            <numerusform>%Ln abgelaufen</numerusform>
            <numerusform>%Ln abgelaufen</numerusform>
        </translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>Abgelaufene Hosts</translation>
    </message>
    <message>
        <source>They missed their heartbeats. Clients find only those that a floor holds.</source>
        <translation>Ihre Heartbeats blieben aus. Clients finden nur die, die eine Untergrenze hält.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceList</name>
    <message>
        <source>Services</source>
        <translation>Dienste</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Nach Namen filtern</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>Neuer Dienst…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>%Ln Dienst</numerusform>
            <numerusform>%Ln Dienste</numerusform>
        </translation>
    </message>
    <message>
        <source>No services yet</source>
        <translation>Noch keine Dienste</translation>
    </message>
    <message>
        <source>A service appears as soon as a host registers for it, or you create its first host.</source>
        <translation>Einen Dienst gibt es, sobald sich ein Host für ihn registriert oder Sie seinen ersten Host anlegen.</translation>
    </message>
    <message>
        <source>The filter searches only service names. A name must contain all the words.</source>
        <translation>Nur die Namen von Diensten werden durchsucht; jeder muss alle Wörter enthalten.</translation>
    </message>
    <message>
        <source>Reading services…</source>
        <translation>Dienste werden gelesen…</translation>
    </message>
    <message>
        <source>Services appear as soon as a node can be reached.</source>
        <translation>Dienste erscheinen, sobald ein Knoten antwortet.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceModel</name>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the name of a service.</extracomment>
        <translation>Dienst</translation>
    </message>
    <message>
        <source>Hosts</source>
        <extracomment>Title of a column: how many hosts a service has.</extracomment>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>Alive</source>
        <extracomment>Title of a column: how many of a service&apos;s hosts are alive.</extracomment>
        <translation>Aktiv</translation>
    </message>
    <message>
        <source>Master</source>
        <extracomment>Title of a column: the host that is the master of a service.</extracomment>
        <translation>Master</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when a host of the service was last changed.</extracomment>
        <translation>Aktualisiert</translation>
    </message>
    <message numerus="yes">
        <source>%Ln out of service</source>
        <comment>hosts</comment>
        <translation>
            <numerusform>%Ln außer Betrieb</numerusform>
            <numerusform>%Ln außer Betrieb</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceProblems</name>
    <message>
        <source>Show the Change</source>
        <translation>Änderung zeigen</translation>
    </message>
    <message>
        <source>Unhealthy instance</source>
        <extracomment>Titles of columns: an instance, since when its health check has been failing, and why.</extracomment>
        <translation>Gestörte Instanz</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Seit</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Ursache</translation>
    </message>
    <message>
        <source>Unhealthy instances</source>
        <translation>Gestörte Instanzen</translation>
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
        <translation>&amp;Neuer Host…</translation>
    </message>
    <message>
        <source>Show the Service&apos;s &amp;Web-hooks</source>
        <extracomment>The web-hooks that watch a host&apos;s service.</extracomment>
        <translation>&amp;Web-Hooks des Dienstes zeigen</translation>
    </message>
    <message>
        <source>No host selected</source>
        <translation>Kein Host ausgewählt</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>Wählen Sie einen in der Liste, um ihn zu sehen und zu bearbeiten.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) selected</source>
        <translation>
            <numerusform>%Ln Host ausgewählt</numerusform>
            <numerusform>%Ln Hosts ausgewählt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) selected</source>
        <translation>
            <numerusform>%Ln Dienst ausgewählt</numerusform>
            <numerusform>%Ln Dienste ausgewählt</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a single one to see its hosts.</source>
        <translation>Wählen Sie einen einzelnen, um seine Hosts zu sehen.</translation>
    </message>
    <message>
        <source>No service selected</source>
        <translation>Kein Dienst ausgewählt</translation>
    </message>
    <message>
        <source>Choose one in the list to see its hosts.</source>
        <translation>Wählen Sie einen in der Liste, um seine Hosts zu sehen.</translation>
    </message>
    <message>
        <source>New &amp;Service…</source>
        <translation>Neuer &amp;Dienst…</translation>
    </message>
    <message>
        <source>Export Ser&amp;vices…</source>
        <translation>Di&amp;enste exportieren…</translation>
    </message>
    <message>
        <source>Delete Servi&amp;ce…</source>
        <translation>Dienst lös&amp;chen…</translation>
    </message>
    <message>
        <source>Open in &amp;Browser</source>
        <extracomment>Opens the web address of a host.</extracomment>
        <translation>&amp;Im Browser öffnen</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Dienste</translation>
    </message>
    <message>
        <source>E&amp;xpired Hosts (%1)</source>
        <extracomment>Shows the expired hosts of all services. %1: their number.</extracomment>
        <translation>&amp;Abgelaufene Hosts (%1)</translation>
    </message>
    <message>
        <source>Delete All E&amp;xpired Hosts…</source>
        <translation>Alle abgelaufenen &amp;Hosts löschen…</translation>
    </message>
    <message>
        <source>Take Out of Service…</source>
        <extracomment>Hides the selected hosts from clients, for example to repair them.</extracomment>
        <translation>Außer Betrieb nehmen…</translation>
    </message>
    <message>
        <source>Put Back in Service…</source>
        <translation>Wieder in Betrieb nehmen…</translation>
    </message>
    <message>
        <source>Show Form</source>
        <translation>Formular zeigen</translation>
    </message>
    <message>
        <source>Hide Form</source>
        <translation>Formular verbergen</translation>
    </message>
    <message>
        <source>An instance of “nesoi run” has registered this host, and reverts your edits.</source>
        <translation>Eine Instanz von „nesoi run“ hat diesen Host registriert und nimmt Ihre Änderungen zurück.</translation>
    </message>
</context>
<context>
    <name>nesoi::ShortcutsDialog</name>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>Tastenkürzel</translation>
    </message>
    <message>
        <source>Close</source>
        <extracomment>Button: closes a window that only shows information.</extracomment>
        <translation>Schließen</translation>
    </message>
</context>
<context>
    <name>nesoi::Sidebar</name>
    <message>
        <source>Pages</source>
        <translation>Seiten</translation>
    </message>
    <message>
        <source>Find…  %1</source>
        <extracomment>Button that opens the command palette; %1 is a shortcut such as Ctrl+K.</extracomment>
        <translation>Suchen…  %1</translation>
    </message>
    <message>
        <source>Find anything by a few letters of its name</source>
        <extracomment>Tool tip of the button that opens the command palette.</extracomment>
        <translation>Alles mit wenigen Buchstaben seines Namens finden</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Suchen</translation>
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
        <translation>Token nicht geprüft</translation>
    </message>
    <message>
        <source>Not signed in</source>
        <translation>Nicht angemeldet</translation>
    </message>
    <message>
        <source>Anonymous</source>
        <extracomment>The console uses no token.</extracomment>
        <translation>Anonym</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything.</source>
        <translation>Wer einen Knoten erreicht, darf alles lesen und ändern.</translation>
    </message>
    <message>
        <source>No token needed</source>
        <extracomment>The cluster needs no tokens.</extracomment>
        <translation>Kein Token nötig</translation>
    </message>
    <message>
        <source>When you sign in, you can also choose: %1</source>
        <extracomment>%1 is a list of names.</extracomment>
        <translation>Bei der Anmeldung ebenfalls wählbar: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::SidebarButton</name>
    <message>
        <source>%1, %2, needs attention</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1, %2, Handlungsbedarf</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln change(s) waiting for approval</source>
        <extracomment>%1 is the name of a page.</extracomment>
        <translation>
            <numerusform>%1, %Ln Änderung wartet auf Genehmigung</numerusform>
            <numerusform>%1, %Ln Änderungen warten auf Genehmigung</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2, critical</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1, %2, kritisch</translation>
    </message>
</context>
<context>
    <name>nesoi::SignInDialog</name>
    <message>
        <source>&amp;Remember the token on this computer</source>
        <translation>Token auf diesem Computer &amp;speichern</translation>
    </message>
    <message>
        <source>Sign In to %1</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>Bei %1 anmelden</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more. Enter another one.</source>
        <translation>Der Cluster akzeptiert Ihr Token nicht mehr. Geben Sie ein anderes ein.</translation>
    </message>
    <message>
        <source>Enter a token. The cluster’s administrator can create one for you.</source>
        <translation>Geben Sie ein Token ein. Der Administrator des Clusters kann eines für Sie erstellen.</translation>
    </message>
    <message>
        <source>On a node, this command prints the administrator’s token:
nesoid --cluster-key-file FILE --admin-token</source>
        <extracomment>The command stays as it is.</extracomment>
        <translation>Auf einem Knoten gibt dieser Befehl das Administrator-Token aus:
nesoid --cluster-key-file FILE --admin-token</translation>
    </message>
    <message>
        <source>The token is stored in your keyring or, if there is none, as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>Es wird dann in Ihrem Schlüsselbund abgelegt oder, falls es keinen gibt, im Klartext in %1.</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>A token has no spaces or special characters. Copy only the token itself.</source>
        <translation>Ein Token enthält keine Leer- oder Sonderzeichen. Kopieren Sie nur das Token selbst.</translation>
    </message>
    <message>
        <source>Checking…</source>
        <extracomment>Button, while the console tries a token.</extracomment>
        <translation>Prüfe…</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept this token. It may be mistyped, expired, or meant for another cluster.</source>
        <translation>Der Cluster akzeptiert dieses Token nicht. Vielleicht ist es falsch eingegeben, abgelaufen oder für einen anderen Cluster bestimmt.</translation>
    </message>
    <message>
        <source>Sign In</source>
        <translation>Anmelden</translation>
    </message>
    <message>
        <source>OpenID Provider</source>
        <translation>OpenID-Anbieter</translation>
    </message>
    <message>
        <source>Your sign-in has ended.</source>
        <translation>Ihre Anmeldung ist nicht mehr gültig.</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your account. Ask an administrator for a token that trusts the issuer %1 with the audience %2.</source>
        <translation>Der Cluster akzeptiert Ihr Konto nicht. Bitten Sie einen Administrator um ein Token, das dem Aussteller %1 mit der Audience %2 vertraut.</translation>
    </message>
    <message>
        <source>Your token has expired. Enter another one.</source>
        <translation>Ihr Token ist abgelaufen. Geben Sie ein anderes ein.</translation>
    </message>
    <message>
        <source>&amp;Import a Context File…</source>
        <translation>Konte&amp;xtdatei importieren…</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusList</name>
    <message>
        <source>Critical</source>
        <translation>Kritisch</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Information</source>
        <translation>Information</translation>
    </message>
    <message>
        <source>The Delete key acknowledges this warning, which ends it for all users.</source>
        <translation>Die Entf-Taste quittiert diese Warnung und beendet sie für alle Benutzer.</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <extracomment>Button: ends a warning that the user has dealt with.</extracomment>
        <translation>Quittieren</translation>
    </message>
    <message>
        <source>%1 or earlier</source>
        <extracomment>When a problem began. %1: a date and a time, or a text such as &quot;2 min ago&quot;.</extracomment>
        <translation>%1 oder früher</translation>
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
        <translation>Kein Host ist nutzbar (abgelaufen: %1, außer Betrieb: %2).</translation>
    </message>
    <message>
        <source>Start an instance, or put a host back into service.</source>
        <translation>Starten Sie eine Instanz, oder nehmen Sie einen Host wieder in Betrieb.</translation>
    </message>
    <message>
        <source>down</source>
        <extracomment>State of a service that has no usable host.</extracomment>
        <translation>ausgefallen</translation>
    </message>
    <message>
        <source>The last instance of the service is gone.</source>
        <translation>Die letzte Instanz des Dienstes ist verschwunden.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) expired.</source>
        <translation>
            <numerusform>%1 von %Ln Host abgelaufen.</numerusform>
            <numerusform>%1 von %Ln Hosts abgelaufen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Restart their programs, or delete the hosts that are gone for good.</source>
        <translation>Starten Sie deren Programme neu, oder löschen Sie die Hosts, die es nicht mehr gibt.</translation>
    </message>
    <message>
        <source>See its deliveries for the cause, and check the receiver.</source>
        <translation>Die Zustellungen nennen die Ursache. Prüfen Sie den Empfänger.</translation>
    </message>
    <message>
        <source>The token expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Das Token ist am %1 abgelaufen.</translation>
    </message>
    <message>
        <source>The token expires on %1.</source>
        <translation>Das Token läuft am %1 ab.</translation>
    </message>
    <message>
        <source>Extend or replace the token, or delete it if it is no longer used.</source>
        <translation>Verlängern oder ersetzen Sie das Token, oder löschen Sie es, wenn es nicht mehr verwendet wird.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln instance(s) refused the current version.</source>
        <translation>
            <numerusform>%1 von %Ln Instanz hat die aktuelle Version verweigert.</numerusform>
            <numerusform>Die aktuelle Version wurde von %1 der %Ln Instanzen verweigert.</numerusform>
        </translation>
    </message>
    <message>
        <source>Correct the configuration, or undo the change.</source>
        <translation>Korrigieren Sie die Konfiguration, oder machen Sie die Änderung rückgängig.</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>verweigert</translation>
    </message>
    <message numerus="yes">
        <source>An outdated version runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>Auf %1 von %Ln Instanz läuft eine veraltete Version.</numerusform>
            <numerusform>Auf %1 von %Ln Instanzen läuft eine veraltete Version.</numerusform>
        </translation>
    </message>
    <message>
        <source>See the logs of these instances.</source>
        <translation>Sehen Sie in den Logs dieser Instanzen nach.</translation>
    </message>
    <message>
        <source>old version</source>
        <translation>alte Version</translation>
    </message>
    <message>
        <source>A rollout is in step %1 of %2.</source>
        <translation>Ein Rollout ist in Schritt %1 von %2.</translation>
    </message>
    <message>
        <source>Follow its progress, or abort it.</source>
        <translation>Verfolgen Sie den Rollout, oder brechen Sie ihn ab.</translation>
    </message>
    <message>
        <source>rolling out</source>
        <translation>Rollout läuft</translation>
    </message>
    <message>
        <source>A rollout is waiting for approval (%1 of %2).</source>
        <translation>Ein Rollout wartet auf Genehmigung (%1 von %2).</translation>
    </message>
    <message>
        <source>needs approval</source>
        <translation>zu genehmigen</translation>
    </message>
    <message>
        <source>A rollout is waiting to start.</source>
        <translation>Ein Rollout wartet auf seinen Start.</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>wartet</translation>
    </message>
    <message>
        <source>The rollout was rolled back.</source>
        <translation>Der Rollout wurde zurückgerollt.</translation>
    </message>
    <message>
        <source>Fix the cause, and roll the change out again.</source>
        <translation>Beheben Sie die Ursache, und rollen Sie die Änderung erneut aus.</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>zurückgerollt</translation>
    </message>
    <message>
        <source>Review the change in the history.</source>
        <translation>Prüfen Sie die Änderung im Verlauf.</translation>
    </message>
    <message>
        <source>emergency</source>
        <translation>Notfall</translation>
    </message>
    <message>
        <source>Check that the nodes are running and can reach each other.</source>
        <translation>Prüfen Sie, ob die Knoten laufen und einander erreichen.</translation>
    </message>
    <message>
        <source>Check the free disk space and the node&apos;s log.</source>
        <translation>Prüfen Sie den freien Speicherplatz und das Log des Knotens.</translation>
    </message>
    <message>
        <source>The node is dead.</source>
        <translation>Der Knoten ist ausgefallen.</translation>
    </message>
    <message>
        <source>Start it again, or remove it from the cluster.</source>
        <translation>Starten Sie ihn neu, oder entfernen Sie ihn aus dem Cluster.</translation>
    </message>
    <message>
        <source>The node has been silent for longer than usual.</source>
        <translation>Der Knoten hat sich länger als üblich nicht gemeldet.</translation>
    </message>
    <message>
        <source>The node is cut off from the majority.</source>
        <translation>Der Knoten ist von der Mehrheit abgeschnitten.</translation>
    </message>
    <message>
        <source>The node may lack recent changes.</source>
        <translation>Dem Knoten fehlen möglicherweise neuere Änderungen.</translation>
    </message>
    <message>
        <source>There is no leader, so web-hooks and rollouts are paused.</source>
        <translation>Es gibt keinen Leader, daher pausieren Web-Hooks und Rollouts.</translation>
    </message>
    <message>
        <source>The node cannot write to its disk.</source>
        <translation>Der Knoten kann nicht auf seinen Datenträger schreiben.</translation>
    </message>
    <message>
        <source>The node&apos;s data file is damaged.</source>
        <translation>Die Datendatei des Knotens ist beschädigt.</translation>
    </message>
    <message>
        <source>Read the node&apos;s log before you stop it.</source>
        <translation>Lesen Sie das Log des Knotens, bevor Sie ihn stoppen.</translation>
    </message>
    <message>
        <source>The node&apos;s disk is nearly full.</source>
        <translation>Der Datenträger des Knotens ist fast voll.</translation>
    </message>
    <message>
        <source>The last backup has failed or is too old.</source>
        <translation>Das letzte Backup ist fehlgeschlagen oder zu alt.</translation>
    </message>
    <message>
        <source>The node uses more than 60 % of its memory.</source>
        <translation>Der Knoten belegt mehr als 60 % seines Arbeitsspeichers.</translation>
    </message>
    <message>
        <source>The data uses more than 80 % of --max-storage.</source>
        <translation>Die Daten belegen mehr als 80 % von --max-storage.</translation>
    </message>
    <message>
        <source>Delete data, or raise the limit.</source>
        <translation>Löschen Sie Daten, oder erhöhen Sie die Grenze.</translation>
    </message>
    <message>
        <source>The node&apos;s clock is wrong.</source>
        <translation>Die Uhr des Knotens geht falsch.</translation>
    </message>
    <message>
        <source>Synchronize the clocks with NTP.</source>
        <translation>Synchronisieren Sie die Uhren mit NTP.</translation>
    </message>
    <message>
        <source>The node lacks a key that secrets are encrypted with.</source>
        <translation>Dem Knoten fehlt ein Schlüssel, mit dem Secrets verschlüsselt sind.</translation>
    </message>
    <message>
        <source>Give all nodes the same keys.</source>
        <translation>Geben Sie allen Knoten dieselben Schlüssel.</translation>
    </message>
    <message>
        <source>The certificate expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Das Zertifikat ist am %1 abgelaufen.</translation>
    </message>
    <message>
        <source>The certificate expires on %1.</source>
        <translation>Das Zertifikat läuft am %1 ab.</translation>
    </message>
    <message>
        <source>Renew the certificate.</source>
        <translation>Erneuern Sie das Zertifikat.</translation>
    </message>
    <message>
        <source>The nodes run different releases: %1.</source>
        <translation>Die Knoten laufen mit verschiedenen Versionen: %1.</translation>
    </message>
    <message>
        <source>Finish the upgrade.</source>
        <translation>Schließen Sie das Upgrade ab.</translation>
    </message>
    <message>
        <source>This voter is absent.</source>
        <translation>Dieser stimmberechtigte Knoten fehlt.</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over with nesoi voters set.</source>
        <translation>Starten Sie ihn, oder übergeben Sie seine Stimme mit nesoi voters set.</translation>
    </message>
    <message>
        <source>There are too few voters, or their change is stuck.</source>
        <translation>Es gibt zu wenige stimmberechtigte Knoten, oder ihr Wechsel stockt.</translation>
    </message>
    <message>
        <source>Start the missing nodes, and run nesoi voters set.</source>
        <translation>Starten Sie die fehlenden Knoten, und führen Sie nesoi voters set aus.</translation>
    </message>
    <message>
        <source>The cluster is open: anyone who can reach a node can read and change everything.</source>
        <translation>Der Cluster ist offen: Wer einen Knoten erreicht, darf alles lesen und ändern.</translation>
    </message>
    <message>
        <source>Give the nodes a cluster key.</source>
        <translation>Geben Sie den Knoten einen Cluster-Schlüssel.</translation>
    </message>
    <message>
        <source>All is well.</source>
        <translation>Alles in Ordnung.</translation>
    </message>
    <message>
        <source>Waiting for the current status…</source>
        <translation>Warten auf den aktuellen Status…</translation>
    </message>
    <message>
        <source>The status could not be read. %1</source>
        <translation>Der Status konnte nicht gelesen werden. %1</translation>
    </message>
    <message>
        <source>This node is too old to report problems. Upgrade it to release 0.3.0 or later.</source>
        <translation>Dieser Knoten ist zu alt, um Probleme zu melden. Aktualisieren Sie ihn auf Version 0.3.0 oder neuer.</translation>
    </message>
    <message>
        <source>The status is incomplete. %1</source>
        <translation>Der Status ist unvollständig. %1</translation>
    </message>
    <message>
        <source>Your token does not have permission to read everything.</source>
        <translation>Ihr Token ist nicht berechtigt, alles zu lesen.</translation>
    </message>
    <message>
        <source>Only the most severe entries are shown.</source>
        <translation>Nur die schwerwiegendsten Einträge werden angezeigt.</translation>
    </message>
    <message>
        <source>Without a leader, the state of web-hooks is unknown.</source>
        <translation>Ohne Leader ist der Zustand der Web-Hooks unbekannt.</translation>
    </message>
    <message>
        <source>A node has not reported its state.</source>
        <translation>Ein Knoten hat seinen Zustand nicht gemeldet.</translation>
    </message>
    <message>
        <source>The node has left the cluster.</source>
        <translation>Der Knoten hat den Cluster verlassen.</translation>
    </message>
    <message>
        <source>Start it again if it is still needed.</source>
        <translation>Starten Sie ihn wieder, wenn er noch gebraucht wird.</translation>
    </message>
    <message>
        <source>%1 of %2 healthy</source>
        <extracomment>%1 and %2: numbers of instances of a service.</extracomment>
        <translation>%1 von %2 in Ordnung</translation>
    </message>
    <message>
        <source>Review that change, and undo it if it is the cause.</source>
        <translation>Prüfen Sie diese Änderung, und machen Sie sie rückgängig, falls sie die Ursache ist.</translation>
    </message>
    <message>
        <source>If this is not intended, see the logs of its instances and the recent changes.</source>
        <translation>Falls das nicht gewollt ist, prüfen Sie die Logs der Instanzen und die letzten Änderungen.</translation>
    </message>
    <message>
        <source>gone</source>
        <extracomment>State of a service whose last host was deleted.</extracomment>
        <translation>verschwunden</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) out of service.</source>
        <translation>
            <numerusform>%1 von %Ln Host außer Betrieb.</numerusform>
            <numerusform>%1 von %Ln Hosts außer Betrieb.</numerusform>
        </translation>
    </message>
    <message>
        <source>Put them back in service when they are ready.</source>
        <translation>Nehmen Sie sie wieder in Betrieb, wenn sie bereit sind.</translation>
    </message>
    <message>
        <source>The service is below its floor, so clients also get expired hosts (alive: %1, held: %2).</source>
        <extracomment>The floor is the smallest share of a service&apos;s hosts that must be alive.</extracomment>
        <translation>Der Dienst liegt unter seiner Untergrenze. Clients erhalten daher auch abgelaufene Hosts (aktiv: %1, gehalten: %2).</translation>
    </message>
    <message>
        <source>below its floor</source>
        <translation>unter der Untergrenze</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) expired because of refused tokens, such as “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>
            <numerusform>%Ln Host ist abgelaufen, weil sein Token „%1“ verweigert wird.</numerusform>
            <numerusform>%Ln Hosts sind wegen verweigerter Token wie „%1“ abgelaufen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Extend or correct these tokens, or give the instances new ones.</source>
        <translation>Verlängern oder korrigieren Sie diese Token, oder geben Sie den Instanzen neue.</translation>
    </message>
    <message>
        <source>The policy was deleted, so its rules no longer apply.</source>
        <translation>Die Richtlinie wurde gelöscht. Ihre Regeln gelten nicht mehr.</translation>
    </message>
    <message>
        <source>If this is not intended, undo the deletion.</source>
        <translation>Falls das nicht gewollt ist, machen Sie das Löschen rückgängig.</translation>
    </message>
    <message>
        <source>Its version of the secret “%1” was destroyed, so no new instance can start.</source>
        <translation>Ihre Version des Secrets „%1“ wurde vernichtet. Keine neue Instanz kann starten.</translation>
    </message>
    <message>
        <source>Roll out another version of the secret.</source>
        <translation>Rollen Sie eine andere Version des Secrets aus.</translation>
    </message>
    <message numerus="yes">
        <source>A version that the restored backup lacks runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>Auf %1 von %Ln Instanz läuft eine Version, die im wiederhergestellten Backup fehlt.</numerusform>
            <numerusform>Auf %1 von %Ln Instanzen läuft eine Version, die im wiederhergestellten Backup fehlt.</numerusform>
        </translation>
    </message>
    <message>
        <source>Roll that configuration out again, because new instances cannot get it.</source>
        <translation>Rollen Sie diese Konfiguration erneut aus, denn neue Instanzen können sie nicht erhalten.</translation>
    </message>
    <message numerus="yes">
        <source>The application was deleted, but is still used by %Ln instance(s).</source>
        <translation>
            <numerusform>Die Anwendung wurde gelöscht, wird aber noch von %Ln Instanz genutzt.</numerusform>
            <numerusform>Die Anwendung wurde gelöscht, wird aber noch von %Ln Instanzen genutzt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Patches are ignored by %Ln instance(s) with an older nesoi.</source>
        <translation>
            <numerusform>%Ln Instanz mit älterem nesoi ignoriert Patches.</numerusform>
            <numerusform>%Ln Instanzen mit älterem nesoi ignorieren Patches.</numerusform>
        </translation>
    </message>
    <message>
        <source>Upgrade nesoi on these hosts.</source>
        <translation>Aktualisieren Sie nesoi auf diesen Hosts.</translation>
    </message>
    <message>
        <source>The last change was reverted, because most instances had refused it.</source>
        <translation>Die letzte Änderung wurde zurückgenommen, weil die meisten Instanzen sie verweigert hatten.</translation>
    </message>
    <message>
        <source>reverted</source>
        <translation>zurückgenommen</translation>
    </message>
    <message>
        <source>The refused version cannot be reverted automatically.</source>
        <translation>Die verweigerte Version kann nicht automatisch zurückgenommen werden.</translation>
    </message>
    <message>
        <source>untested</source>
        <translation>ungetestet</translation>
    </message>
    <message>
        <source>A proposed change could not start. %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>Eine vorgeschlagene Änderung konnte nicht starten. %1</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>nicht gestartet</translation>
    </message>
    <message>
        <source>Your proposal was rejected.</source>
        <translation>Ihr Vorschlag wurde abgelehnt.</translation>
    </message>
    <message>
        <source>Edit the change, and propose it again.</source>
        <translation>Bearbeiten Sie die Änderung, und schlagen Sie sie erneut vor.</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>abgelehnt</translation>
    </message>
    <message>
        <source>An emergency write or an urgent rollout bypassed the policy.</source>
        <translation>Eine Notfalländerung oder ein dringender Rollout hat die Richtlinie umgangen.</translation>
    </message>
    <message>
        <source>A rollout is running, or a proposal is waiting.</source>
        <translation>Ein Rollout läuft, oder ein Vorschlag wartet.</translation>
    </message>
    <message>
        <source>The previous version violates the schema.</source>
        <translation>Die vorige Version verletzt das Schema.</translation>
    </message>
    <message>
        <source>The previous version needs a secret that was destroyed.</source>
        <translation>Die vorige Version braucht ein Secret, das vernichtet wurde.</translation>
    </message>
    <message>
        <source>The history does not have the previous version.</source>
        <translation>Die vorige Version fehlt im Verlauf.</translation>
    </message>
    <message>
        <source>Most instances do not run the previous version.</source>
        <translation>Die meisten Instanzen nutzen nicht die vorige Version.</translation>
    </message>
    <message>
        <source>The refused version is a revert itself.</source>
        <translation>Die verweigerte Version ist selbst eine Rücknahme.</translation>
    </message>
    <message>
        <source>Another application was refused with it, and cannot be reverted.</source>
        <translation>Zugleich wurde eine andere Anwendung verweigert, die nicht zurückgenommen werden kann.</translation>
    </message>
    <message>
        <source>The node has no keys of a trusted issuer, so sign-ins with its JWTs fail.</source>
        <translation>Dem Knoten fehlen die Schlüssel eines vertrauten Ausstellers. Anmeldungen mit dessen JWTs schlagen fehl.</translation>
    </message>
    <message>
        <source>See the node&apos;s log for the issuer and the cause.</source>
        <translation>Aussteller und Ursache stehen im Log des Knotens.</translation>
    </message>
    <message>
        <source>A person other than its author must review and approve it.</source>
        <translation>Eine andere Person als der Autor muss ihn prüfen und genehmigen.</translation>
    </message>
    <message>
        <source>Host names that several instances use: %1.</source>
        <translation>Hostnamen, die mehrere Instanzen verwenden: %1.</translation>
    </message>
    <message>
        <source>Give each instance its own name.</source>
        <translation>Geben Sie jeder Instanz einen eigenen Namen.</translation>
    </message>
    <message>
        <source>Instances whose reload keeps failing: %1.</source>
        <translation>Instanzen, bei denen das Neuladen wiederholt fehlschlägt: %1.</translation>
    </message>
    <message>
        <source>Instances that cannot render a template: %1.</source>
        <translation>Instanzen, die eine Vorlage nicht ausfüllen können: %1.</translation>
    </message>
    <message>
        <source>Instances whose file was edited or deleted outside of Nesoi: %1.</source>
        <translation>Instanzen, deren Datei außerhalb von Nesoi bearbeitet oder gelöscht wurde: %1.</translation>
    </message>
    <message>
        <source>Instances whose health keeps changing: %1.</source>
        <translation>Instanzen, deren Zustand ständig wechselt: %1.</translation>
    </message>
    <message>
        <source>Instances that are waiting for their configuration: %1.</source>
        <translation>Instanzen, die auf ihre Konfiguration warten: %1.</translation>
    </message>
    <message>
        <source>The current version failed on the first instances, so it is held back from the others.</source>
        <translation>Die aktuelle Version ist auf den ersten Instanzen fehlgeschlagen und wird deshalb für die übrigen zurückgehalten.</translation>
    </message>
    <message>
        <source>Hosts are missing since the restore (returned: %1, in the backup: %2).</source>
        <translation>Seit der Wiederherstellung fehlen Hosts (zurückgekehrt: %1, in der Sicherung: %2).</translation>
    </message>
    <message>
        <source>If the tokens of the instances are newer than the backup, issue them again.</source>
        <translation>Wenn die Tokens der Instanzen neuer als die Sicherung sind, stellen Sie sie erneut aus.</translation>
    </message>
    <message>
        <source>The service has lost its master %1.</source>
        <extracomment>%1: path of a host.</extracomment>
        <translation>Der Dienst hat seinen Master %1 verloren.</translation>
    </message>
    <message>
        <source>Bring that host back, or make another one the master.</source>
        <translation>Nehmen Sie diesen Host wieder in Betrieb, oder machen Sie einen anderen zum Master.</translation>
    </message>
    <message>
        <source>The node&apos;s disk is slow.</source>
        <translation>Der Datenträger des Knotens ist langsam.</translation>
    </message>
    <message>
        <source>Check the disk and what else uses it.</source>
        <translation>Prüfen Sie den Datenträger und was ihn sonst noch nutzt.</translation>
    </message>
    <message>
        <source>A change was stored untested for some or all instances.</source>
        <translation>Eine Änderung wurde für einige oder alle Instanzen ungetestet gespeichert.</translation>
    </message>
    <message>
        <source>The cluster was restored from a backup, so revoked tokens and destroyed secrets may be back.</source>
        <translation>Der Cluster wurde aus einer Sicherung wiederhergestellt. Widerrufene Tokens und vernichtete Secrets können wieder vorhanden sein.</translation>
    </message>
    <message>
        <source>Revoke, rotate or destroy them again. Then acknowledge this warning.</source>
        <translation>Widerrufen, rotieren oder vernichten Sie sie erneut. Bestätigen Sie dann diese Warnung.</translation>
    </message>
    <message>
        <source>Undo the deletion of %1, or stop these instances.</source>
        <translation>Machen Sie das Löschen von %1 rückgängig, oder stoppen Sie diese Instanzen.</translation>
    </message>
    <message>
        <source>Create %1, or correct --app of these instances.</source>
        <translation>Erstellen Sie %1, oder korrigieren Sie --app bei diesen Instanzen.</translation>
    </message>
    <message>
        <source>See the logs of these instances to find out why they wait for %1.</source>
        <translation>Sehen Sie in den Logs dieser Instanzen nach, warum sie auf %1 warten.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln delivery attempt(s) to a web-hook failed.</source>
        <translation>
            <numerusform>%Ln Zustellversuch an einen Web-Hook ist fehlgeschlagen.</numerusform>
            <numerusform>%Ln Zustellversuche an einen Web-Hook sind fehlgeschlagen.</numerusform>
        </translation>
    </message>
    <message>
        <source>The health of its instances is unknown, because this node is too old.</source>
        <translation>Der Zustand der Instanzen ist unbekannt, weil dieser Knoten zu alt ist.</translation>
    </message>
    <message>
        <source>The version had been healthy, so it gets a second trial.</source>
        <translation>Die Version lief zuvor fehlerfrei und bekommt daher einen zweiten Versuch.</translation>
    </message>
    <message>
        <source>No instance is in service.</source>
        <translation>Keine Instanz ist in Betrieb.</translation>
    </message>
    <message>
        <source>Check the disks and the permissions on these hosts.</source>
        <translation>Prüfen Sie die Datenträger und die Berechtigungen auf diesen Hosts.</translation>
    </message>
    <message>
        <source>Check that the tokens of these instances may read the application and its secrets.</source>
        <translation>Prüfen Sie, ob die Token dieser Instanzen die Anwendung und ihre Secrets lesen dürfen.</translation>
    </message>
    <message>
        <source>Instances have refused a recent version, and no later one has passed yet.</source>
        <translation>Instanzen haben eine der letzten Versionen verweigert, und noch hat sich keine spätere bewährt.</translation>
    </message>
    <message>
        <source>None of them is in a service that counts under the policy.</source>
        <translation>Keine davon gehört zu einem Dienst, der laut Richtlinie zählt.</translation>
    </message>
    <message>
        <source>The application does not exist, but instances use it.</source>
        <translation>Die Anwendung existiert nicht, wird aber von Instanzen verwendet.</translation>
    </message>
    <message>
        <source>Restore a backup, or create the application again.</source>
        <translation>Stellen Sie eine Sicherung wieder her, oder erstellen Sie die Anwendung erneut.</translation>
    </message>
    <message>
        <source>The instances change in turns. If this lasts, see their logs.</source>
        <translation>Die Instanzen wechseln nacheinander. Wenn das anhält, sehen Sie in ihren Logs nach.</translation>
    </message>
    <message>
        <source>Check the disk and the permissions on that host, and roll the change out again.</source>
        <translation>Prüfen Sie den Datenträger und die Berechtigungen auf diesem Host, und rollen Sie die Änderung erneut aus.</translation>
    </message>
    <message>
        <source>The next reload or restart discards the edit, so store it in Nesoi first. If the program rewrites its own file, use --keep-edits, or remove that file from the application if that is a folder. An edited file that has left a folder stays until you delete it.</source>
        <translation>Das nächste Neuladen oder der nächste Neustart verwirft die Bearbeitung. Speichern Sie sie deshalb vorher in Nesoi. Wenn das Programm seine Datei selbst umschreibt, verwenden Sie --keep-edits, oder entfernen Sie diese Datei aus der Anwendung, falls diese ein Ordner ist. Eine bearbeitete Datei, die nicht mehr zu einem Ordner gehört, bleibt bestehen, bis Sie sie löschen.</translation>
    </message>
    <message>
        <source>If the program is only slow to start, give the rollout a longer timeout (--timeout), or use nesoi run --start-timeout.</source>
        <extracomment>After a rollback. The words with dashes are options, and &quot;nesoi run&quot; is a command.</extracomment>
        <translation>Falls das Programm nur langsam startet, geben Sie dem Rollout ein längeres Timeout (--timeout), oder verwenden Sie nesoi run --start-timeout.</translation>
    </message>
    <message>
        <source>Instances that cannot write the file with the current version: %1.</source>
        <extracomment>%1: a number.</extracomment>
        <translation>Instanzen, die die Datei mit der aktuellen Version nicht schreiben können: %1.</translation>
    </message>
    <message>
        <source>No instance serves, because all are restarting or starting.</source>
        <translation>Keine Instanz ist in Betrieb, weil alle gerade starten oder neu starten.</translation>
    </message>
    <message>
        <source>If this lasts, see the logs of the instances.</source>
        <translation>Wenn das anhält, sehen Sie in den Logs der Instanzen nach.</translation>
    </message>
    <message>
        <source>Check the services that the instances depend on, and see their logs. Nesoi tries that change by itself, and keeps it if it helps.</source>
        <translation>Prüfen Sie die Dienste, von denen die Instanzen abhängen, und sehen Sie in den Logs der Instanzen nach. Nesoi probiert diese Änderung selbst aus und behält sie, wenn sie hilft.</translation>
    </message>
    <message>
        <source>Nesoi withholds a change of %1 from failing instances.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi hält eine Änderung von %1 von fehlerhaften Instanzen zurück.</translation>
    </message>
    <message>
        <source>Nesoi tries a change of %1, because the earlier version does not work.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi probiert eine Änderung von %1 aus, weil die frühere Version nicht funktioniert.</translation>
    </message>
    <message>
        <source>Nesoi has returned instances to the earlier version of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi hat Instanzen auf die frühere Version von %1 zurückgesetzt.</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for new hosts in a template.</source>
        <translation>Nesoi hat Instanzen wegen neuer Hosts in einer Vorlage neu gestartet oder neu geladen.</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for a change of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi hat Instanzen wegen einer Änderung von %1 neu gestartet oder neu geladen.</translation>
    </message>
    <message>
        <source>A change was overwritten by a write that had not seen it.</source>
        <translation>Eine Änderung wurde von einem Schreibvorgang überschrieben, der sie nicht kannte.</translation>
    </message>
    <message>
        <source>Open it in the history, and make it again. If it is not needed, acknowledge this entry.</source>
        <translation>Öffnen Sie sie im Verlauf, und nehmen Sie sie erneut vor. Wird sie nicht gebraucht, quittieren Sie diesen Eintrag.</translation>
    </message>
    <message>
        <source>Nodes are running, but cannot reach each other directly: %1.</source>
        <extracomment>%1: pairs of addresses.</extracomment>
        <translation>Knoten laufen, erreichen einander aber nicht direkt: %1.</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between them. Allow UDP and TCP in both directions.</source>
        <translation>Prüfen Sie das Netzwerk und die Firewalls zwischen ihnen. Erlauben Sie UDP und TCP in beide Richtungen.</translation>
    </message>
    <message>
        <source>Stored timestamps lie in the future, up to %1. Until then, further changes of these resources get wrong times, too.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Gespeicherte Zeitstempel liegen in der Zukunft, bis %1. Bis dahin erhalten auch weitere Änderungen dieser Ressourcen falsche Zeiten.</translation>
    </message>
    <message>
        <source>Check the clocks of all nodes. If they are right, this ends by itself at that time.</source>
        <translation>Prüfen Sie die Uhren aller Knoten. Gehen sie richtig, endet dies zu jenem Zeitpunkt von selbst.</translation>
    </message>
    <message>
        <source>The connected node sees no majority, so it may be the one that is cut off. Check the network, and whether the other nodes are running.</source>
        <translation>Der verbundene Knoten sieht keine Mehrheit und ist daher vielleicht selbst abgeschnitten. Prüfen Sie das Netzwerk und ob die anderen Knoten laufen.</translation>
    </message>
    <message>
        <source>If it has lost its vote through nesoi voters set --force, it must stay off, or it could form a second majority. Otherwise, start it again or remove it.</source>
        <translation>Hat er seine Stimme durch nesoi voters set --force verloren, muss er ausgeschaltet bleiben, sonst könnte er eine zweite Mehrheit bilden. Andernfalls starten Sie ihn neu oder entfernen Sie ihn.</translation>
    </message>
    <message>
        <source>The deletion of the application was overwritten by a write that had not seen it.</source>
        <translation>Das Löschen der Anwendung wurde von einem Schreibvorgang überschrieben, der es nicht kannte.</translation>
    </message>
    <message>
        <source>Delete the application again, or acknowledge this entry to keep it.</source>
        <translation>Löschen Sie die Anwendung erneut, oder quittieren Sie diesen Eintrag, um sie zu behalten.</translation>
    </message>
    <message>
        <source>A change was overwritten by a deletion that had not seen it.</source>
        <translation>Eine Änderung wurde von einem Löschvorgang überschrieben, der sie nicht kannte.</translation>
    </message>
    <message>
        <source>Restore that version from the history, or acknowledge this entry.</source>
        <translation>Stellen Sie diese Version aus dem Verlauf wieder her, oder quittieren Sie diesen Eintrag.</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over to another node.</source>
        <translation>Starten Sie ihn, oder übergeben Sie seine Stimme an einen anderen Knoten.</translation>
    </message>
    <message>
        <source>The node is running, but cut off.</source>
        <translation>Der Knoten läuft, ist aber abgeschnitten.</translation>
    </message>
    <message>
        <source>The node is running and sees a majority, but the connected node cannot reach it.</source>
        <translation>Der Knoten läuft und sieht eine Mehrheit, aber der verbundene Knoten erreicht ihn nicht.</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between the nodes.</source>
        <translation>Prüfen Sie das Netzwerk und die Firewalls zwischen den Knoten.</translation>
    </message>
    <message>
        <source>Site %1 has no live instance.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>Der Standort %1 hat keine laufende Instanz.</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>Diese Standorte haben keine laufende Instanz: %1.</translation>
    </message>
    <message>
        <source>Check the machines there, and their connection to the nodes.</source>
        <translation>Prüfen Sie die Rechner dort und ihre Verbindung zu den Knoten.</translation>
    </message>
    <message>
        <source>site lost</source>
        <extracomment>State of a service that has no live instance in a site, such as a data centre.</extracomment>
        <translation>Standort ausgefallen</translation>
    </message>
    <message>
        <source>A change of %1 may be the cause.</source>
        <extracomment>%1: path of an application. %2: a text such as &quot;just now&quot; or &quot;3 min ago&quot;.</extracomment>
        <translation>Eine Änderung von %1 kann die Ursache sein.</translation>
    </message>
    <message>
        <source>%1 was changed %2.</source>
        <translation>%1 wurde %2 geändert.</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusWatch</name>
    <message>
        <source>The response of the node is invalid.</source>
        <translation>Die Antwort des Knotens ist ungültig.</translation>
    </message>
</context>
<context>
    <name>nesoi::StoreDialog</name>
    <message>
        <source>Enter a text in UTF-8 of at most 64 KiB. Encode binary data, for example with base64.</source>
        <translation>Geben Sie einen UTF-8-Text von höchstens 64 KiB ein. Kodieren Sie Binärdaten, etwa mit Base64.</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Zeigen</translation>
    </message>
    <message>
        <source>From File…</source>
        <translation>Aus Datei…</translation>
    </message>
    <message>
        <source>You can paste several lines. A final line break is left out.</source>
        <translation>Sie können mehrere Zeilen einfügen. Ein Zeilenumbruch am Ende entfällt.</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>Ihre Eingaben verwerfen?</translation>
    </message>
</context>
<context>
    <name>nesoi::SubjectField</name>
    <message>
        <source>There is no application %1 yet: the web-hook waits for it.</source>
        <translation>Es gibt noch keine Anwendung %1: der Web-Hook wartet darauf.</translation>
    </message>
    <message>
        <source>There is no service %1 yet: the web-hook waits for it.</source>
        <translation>Es gibt noch keinen Dienst %1: der Web-Hook wartet darauf.</translation>
    </message>
    <message>
        <source>&amp;Watches</source>
        <extracomment>Label of a field: the application or service that a web-hook watches.</extracomment>
        <translation>Ü&amp;berwacht</translation>
    </message>
    <message>
        <source>A web-hook for a prefix needs release 0.6.0 on all nodes. Upgrade them, or enter one application.</source>
        <translation>Ein Web-Hook für ein Präfix braucht Release 0.6.0 auf allen Knoten. Aktualisieren Sie die Knoten, oder geben Sie eine einzelne Anwendung ein.</translation>
    </message>
    <message>
        <source>Enter /app/NAME for an application, /app/PREFIX* for several, or /srv/NAME for a service.</source>
        <extracomment>Keep &quot;/app/&quot; and &quot;/srv/&quot; as they are. NAME and PREFIX may be translated.</extracomment>
        <translation>Schreiben Sie /app/NAME für eine Anwendung, /app/PRÄFIX* für mehrere oder /srv/NAME für einen Dienst.</translation>
    </message>
</context>
<context>
    <name>nesoi::ThemeMenu</name>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the theme of the desktop.</extracomment>
        <translation>&amp;Wie das System</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <extracomment>Theme with dark text on a light background.</extracomment>
        <translation>&amp;Hell</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <extracomment>Theme with light text on a dark background.</extracomment>
        <translation>&amp;Dunkel</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>&amp;Farbschema</translation>
    </message>
</context>
<context>
    <name>nesoi::TileList</name>
    <message numerus="yes">
        <source>and %Ln more</source>
        <extracomment>The last tile stands for the nodes or applications that have no tile of their own.</extracomment>
        <translation>
            <numerusform>und %Ln mehr</numerusform>
            <numerusform>und %Ln mehr</numerusform>
        </translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>Alle zeigen</translation>
    </message>
</context>
<context>
    <name>nesoi::TimelineView</name>
    <message>
        <source>Undo…</source>
        <translation>Rückgängig machen…</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Wiederherstellen…</translation>
    </message>
    <message>
        <source>History</source>
        <extracomment>Title of a tab: the changes and rollouts of an application.</extracomment>
        <translation>Verlauf</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenForm</name>
    <message>
        <source>Path</source>
        <translation>Pfad</translation>
    </message>
    <message>
        <source>Permission</source>
        <translation>Berechtigung</translation>
    </message>
    <message>
        <source>Add Rule</source>
        <translation>Regel hinzufügen</translation>
    </message>
    <message>
        <source>Remove this rule</source>
        <translation>Diese Regel entfernen</translation>
    </message>
    <message>
        <source>read</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>lesen</translation>
    </message>
    <message>
        <source>read and write</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>lesen und schreiben</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>keine</translation>
    </message>
    <message>
        <source>Permissions</source>
        <extracomment>Heading of a list of rules.</extracomment>
        <translation>Berechtigungen</translation>
    </message>
    <message>
        <source>A rule also applies to everything below its path. If several rules match, the one with the longest path wins.</source>
        <translation>Eine Regel gilt auch für alles unter ihrem Pfad. Passen mehrere Regeln, entscheidet der längste Pfad.</translation>
    </message>
    <message>
        <source>Expires on</source>
        <extracomment>Check box, followed by a time.</extracomment>
        <translation>Läuft ab am</translation>
    </message>
    <message>
        <source>Time of expiry</source>
        <translation>Zeitpunkt des Ablaufs</translation>
    </message>
    <message>
        <source>store (only secrets)</source>
        <extracomment>What a token may do at a path below /secrets: store new values, but read none.</extracomment>
        <translation>speichern (nur Secrets)</translation>
    </message>
    <message>
        <source>This token also has “trust” or “quota”. The form keeps them, and the Text tab shows them.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>Dieses Token hat auch „trust“ oder „quota“. Das Formular behält sie bei, und der Tab „Text“ zeigt sie.</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenPresetFields</name>
    <message>
        <source>Enter the full name of an existing application.</source>
        <translation>Geben Sie den vollständigen Namen einer vorhandenen Anwendung ein.</translation>
    </message>
    <message>
        <source>No secrets were added. %1</source>
        <extracomment>%1: a sentence.</extracomment>
        <translation>Es wurden keine Secrets hinzugefügt. %1</translation>
    </message>
    <message>
        <source>Instance: runs an application</source>
        <translation>Instanz: führt eine Anwendung aus</translation>
    </message>
    <message>
        <source>CI: changes an application</source>
        <translation>CI: ändert eine Anwendung</translation>
    </message>
    <message>
        <source>Reader: changes nothing</source>
        <translation>Leser: ändert nichts</translation>
    </message>
    <message>
        <source>On call: changes all applications and services</source>
        <translation>Bereitschaft: ändert alle Anwendungen und Dienste</translation>
    </message>
    <message>
        <source>Prometheus: reads metrics and hosts</source>
        <translation>Prometheus: liest Metriken und Hosts</translation>
    </message>
    <message>
        <source>Preset</source>
        <extracomment>A ready-made set of permissions for a token.</extracomment>
        <translation>Vorlage</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Anwendung</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Dienst</translation>
    </message>
    <message>
        <source>May read the &amp;secrets that the application uses now</source>
        <translation>Darf die &amp;Secrets lesen, die die Anwendung jetzt nutzt</translation>
    </message>
    <message>
        <source>The console knows no application with this name. Check the spelling.</source>
        <translation>Die Konsole kennt keine Anwendung mit diesem Namen. Prüfen Sie die Schreibweise.</translation>
    </message>
</context>
<context>
    <name>nesoi::TokensPage</name>
    <message>
        <source>never</source>
        <translation>nie</translation>
    </message>
    <message>
        <source>You use the token “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>Sie benutzen das Token „%1“.</translation>
    </message>
    <message>
        <source>There are no tokens yet</source>
        <translation>Es gibt noch keine Token</translation>
    </message>
    <message>
        <source>Create one for each application or person. A token defines what its owner has permission to read and change.</source>
        <translation>Erstellen Sie eines für jede Anwendung oder Person. Es legt fest, was sein Besitzer lesen und ändern darf.</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>&amp;New Token…</source>
        <translation>&amp;Neues Token…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Läuft ab</translation>
    </message>
    <message>
        <source>secret revoked</source>
        <extracomment>State of a token, in place of the time at which it expires.</extracomment>
        <translation>Secret widerrufen</translation>
    </message>
    <message>
        <source>This token cannot be used. Delete it, or save a change to get a new secret.</source>
        <translation>Niemand kann dieses Token benutzen. Löschen Sie es, oder speichern Sie eine Änderung, um ein neues Secret zu erhalten.</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>Rotieren…</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>%1 rotieren</translation>
    </message>
    <message>
        <source>Overlap in minutes</source>
        <translation>Übergangszeit in Minuten</translation>
    </message>
    <message>
        <source>The token gets a new secret. The previous one stays valid for this time, so that its users can switch. After a leak, enter 0.</source>
        <translation>Das Token erhält ein neues Secret. Das bisherige bleibt so lange gültig, damit seine Nutzer wechseln können. Geben Sie nach einem Leck 0 ein.</translation>
    </message>
    <message>
        <source>Rotate</source>
        <translation>Rotieren</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>abgelaufen</translation>
    </message>
</context>
<context>
    <name>nesoi::UnsavedGuard</name>
    <message>
        <source>Unsaved Changes</source>
        <translation>Nicht gespeicherte Änderungen</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) were not saved. Discard them?</source>
        <translation>
            <numerusform>%n Änderung wurde nicht gespeichert. Verwerfen?</numerusform>
            <numerusform>%n Änderungen wurden nicht gespeichert. Verwerfen?</numerusform>
        </translation>
    </message>
    <message>
        <source>Keep &amp;Editing</source>
        <extracomment>Button: closes this question, so that the user can save the changes.</extracomment>
        <translation>Weiter &amp;bearbeiten</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <extracomment>Button: discards the unsaved changes.</extracomment>
        <translation>Änderungen &amp;verwerfen</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionDiff</name>
    <message>
        <source>The difference is not known: the history does not have the earlier version.</source>
        <translation>Der Unterschied ist nicht bekannt: Die frühere Version fehlt im Verlauf.</translation>
    </message>
    <message>
        <source>The difference is not known. %1</source>
        <translation>Der Unterschied ist nicht bekannt. %1</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionList</name>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>The history could not be read. %1</source>
        <translation>Der Verlauf konnte nicht gelesen werden. %1</translation>
    </message>
    <message numerus="yes">
        <source>Reading the history: %Ln change(s) so far…</source>
        <translation>
            <numerusform>Verlauf wird gelesen: bisher %Ln Änderung…</numerusform>
            <numerusform>Verlauf wird gelesen: bisher %Ln Änderungen…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Only the newest %Ln change(s) have been read.</source>
        <translation>
            <numerusform>Nur %Ln Änderung wurde gelesen, die neueste.</numerusform>
            <numerusform>Nur die neuesten %Ln Änderungen wurden gelesen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln change(s).</source>
        <extracomment>%1: the number of changes that the filter leaves.</extracomment>
        <translation>
            <numerusform>%1 von %Ln Änderung.</numerusform>
            <numerusform>%1 von %Ln Änderungen.</numerusform>
        </translation>
    </message>
    <message>
        <source>The history has no changes here.</source>
        <translation>Der Verlauf enthält hier keine Änderungen.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s).</source>
        <translation>
            <numerusform>%Ln Änderung.</numerusform>
            <numerusform>%Ln Änderungen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The history has %Ln gap(s): some versions are not kept.</source>
        <translation>
            <numerusform>Der Verlauf hat %Ln Lücke: Einige Versionen sind nicht gespeichert.</numerusform>
            <numerusform>Der Verlauf hat %Ln Lücken: Einige Versionen sind nicht gespeichert.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln node(s) cannot be reached, and may have more changes.</source>
        <translation>
            <numerusform>%Ln Knoten ist nicht erreichbar und hat möglicherweise weitere Änderungen.</numerusform>
            <numerusform>%Ln Knoten sind nicht erreichbar und haben möglicherweise weitere Änderungen.</numerusform>
        </translation>
    </message>
    <message>
        <source>The node reports that some versions are missing.</source>
        <translation>Der Knoten meldet, dass einige Versionen fehlen.</translation>
    </message>
    <message>
        <source>This node is too old to list changed keys and rollouts.</source>
        <translation>Dieser Knoten ist zu alt, um geänderte Schlüssel und Rollouts aufzulisten.</translation>
    </message>
    <message>
        <source>Changes of hosts are left out.</source>
        <translation>Änderungen an Hosts sind ausgeblendet.</translation>
    </message>
    <message numerus="yes">
        <source>The keys of %Ln change(s) are not fully known.</source>
        <translation>
            <numerusform>Die Schlüssel von %Ln Änderung sind nicht vollständig bekannt.</numerusform>
            <numerusform>Die Schlüssel von %Ln Änderungen sind nicht vollständig bekannt.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::VersionModel</name>
    <message>
        <source>%1, but overwritten</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. Another user changed it at the same time and won.</extracomment>
        <translation>%1, aber überschrieben</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Ressource</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Änderung</translation>
    </message>
    <message>
        <source>By</source>
        <extracomment>Title of a column: who made a change.</extracomment>
        <translation>Von</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why a change was made.</extracomment>
        <translation>Grund</translation>
    </message>
    <message>
        <source>%1, after a gap</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. The version before is missing in the history.</extracomment>
        <translation>%1, nach einer Lücke</translation>
    </message>
    <message>
        <source>rollout waiting</source>
        <translation>Rollout wartet</translation>
    </message>
    <message>
        <source>rollout running</source>
        <translation>Rollout läuft</translation>
    </message>
    <message>
        <source>rollout promoted</source>
        <translation>Rollout auf alle ausgeweitet</translation>
    </message>
    <message>
        <source>rollout rolled back</source>
        <translation>Rollout zurückgerollt</translation>
    </message>
    <message>
        <source>rollout aborted</source>
        <translation>Rollout abgebrochen</translation>
    </message>
    <message>
        <source>rollout superseded</source>
        <translation>Rollout abgelöst</translation>
    </message>
    <message>
        <source>rollout rejected</source>
        <translation>Rollout abgelehnt</translation>
    </message>
    <message>
        <source>rollout not started</source>
        <translation>Rollout nicht gestartet</translation>
    </message>
    <message>
        <source>stored without a trial</source>
        <translation>ohne Erprobung gespeichert</translation>
    </message>
    <message>
        <source>rollout, outcome unknown</source>
        <translation>Rollout, Ergebnis unbekannt</translation>
    </message>
    <message>
        <source>(not known)</source>
        <extracomment>It is not known which keys a change has changed.</extracomment>
        <translation>(unbekannt)</translation>
    </message>
    <message>
        <source>Changed keys</source>
        <translation>Geänderte Schlüssel</translation>
    </message>
    <message>
        <source>created</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>angelegt</translation>
    </message>
    <message>
        <source>changed</source>
        <extracomment>What happened to a resource: its content was changed.</extracomment>
        <translation>geändert</translation>
    </message>
    <message>
        <source>deleted</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>gelöscht</translation>
    </message>
    <message>
        <source>expired</source>
        <extracomment>What happened to a host: its last heartbeat is too long ago.</extracomment>
        <translation>abgelaufen</translation>
    </message>
    <message>
        <source>came back</source>
        <extracomment>What happened to a host: it had expired and sent a heartbeat again.</extracomment>
        <translation>wieder da</translation>
    </message>
    <message>
        <source>reverted automatically</source>
        <extracomment>What happened to an application: the cluster has brought its previous version back.</extracomment>
        <translation>automatisch zurückgenommen</translation>
    </message>
    <message>
        <source>urgent rollout</source>
        <translation>dringender Rollout</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the short name of a version of a resource, such as 3f9c2ab.</extracomment>
        <translation>Version</translation>
    </message>
    <message>
        <source>secret %1</source>
        <extracomment>Among the keys that a change has changed. %1: name of a secret.</extracomment>
        <translation>Secret %1</translation>
    </message>
    <message>
        <source>put back in service</source>
        <extracomment>What happened to a host.</extracomment>
        <translation>wieder in Betrieb genommen</translation>
    </message>
    <message>
        <source>taken out of service</source>
        <translation>außer Betrieb genommen</translation>
    </message>
    <message>
        <source>after %1</source>
        <extracomment>When a proposal was rejected. Only the time of the proposal is known, which is %1.</extracomment>
        <translation>nach %1</translation>
    </message>
    <message>
        <source>Proposed by %1 on %2</source>
        <extracomment>%1: name of a user. %2: a date and a time.</extracomment>
        <translation>Vorgeschlagen von %1 am %2</translation>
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
        <translation>Die Datei ist leer.</translation>
    </message>
    <message>
        <source>%1 (added)</source>
        <extracomment>%1: path of a file in a folder.</extracomment>
        <translation>%1 (hinzugefügt)</translation>
    </message>
    <message>
        <source>%1 (changed)</source>
        <translation>%1 (geändert)</translation>
    </message>
    <message>
        <source>%1 (removed)</source>
        <translation>%1 (entfernt)</translation>
    </message>
    <message>
        <source>Patch for %1: %2</source>
        <extracomment>%1: name of a host or a label. %2: such as &quot;site.conf (changed)&quot;.</extracomment>
        <translation>Patch für %1: %2</translation>
    </message>
    <message>
        <source>The patch removes this file.</source>
        <translation>Der Patch entfernt diese Datei.</translation>
    </message>
    <message>
        <source>Spelling of the patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>Schreibweise des Patches für %1</translation>
    </message>
    <message>
        <source>Version of the secret %1</source>
        <extracomment>%1: name of a secret. A filter, such as &quot;url&quot;, escapes its value.</extracomment>
        <translation>Version des Secrets %1</translation>
    </message>
    <message>
        <source>Filter for the secret %1</source>
        <translation>Filter für das Secret %1</translation>
    </message>
    <message>
        <source>Values that differ from the file</source>
        <translation>Werte, die von der Datei abweichen</translation>
    </message>
    <message>
        <source>Encoding of the file</source>
        <translation>Kodierung der Datei</translation>
    </message>
    <message>
        <source>Line break at the end</source>
        <translation>Zeilenumbruch am Ende</translation>
    </message>
    <message>
        <source>Line breaks</source>
        <translation>Zeilenumbrüche</translation>
    </message>
    <message>
        <source>Format of the file</source>
        <translation>Format der Datei</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>Other fields of the document</source>
        <translation>Andere Felder des Dokuments</translation>
    </message>
</context>
<context>
    <name>nesoi::WelcomePage</name>
    <message>
        <source>Welcome to Nesoi</source>
        <translation>Willkommen bei Nesoi</translation>
    </message>
    <message>
        <source>Connect to any node of your cluster. The console discovers the other nodes automatically.</source>
        <translation>Verbinden Sie sich mit einem beliebigen Knoten Ihres Clusters. Die Konsole findet die anderen Knoten automatisch.</translation>
    </message>
    <message>
        <source>A&amp;ddress of a node</source>
        <translation>A&amp;dresse eines Knotens</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>&amp;Verbinden</translation>
    </message>
    <message>
        <source>Your connections</source>
        <translation>Ihre Verbindungen</translation>
    </message>
    <message>
        <source>&amp;Manage connections…</source>
        <extracomment>Button: opens the list of saved connections.</extracomment>
        <translation>Verbindungen ver&amp;walten…</translation>
    </message>
    <message>
        <source>No cluster yet?</source>
        <translation>Noch kein Cluster?</translation>
    </message>
    <message>
        <source>Command that starts a cluster</source>
        <translation>Befehl, der einen Cluster startet</translation>
    </message>
    <message>
        <source>C&amp;opy</source>
        <extracomment>Button: copies a command to the clipboard.</extracomment>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>&amp;Import a context file…</source>
        <extracomment>Button: opens a file with the addresses, the CA and a token of a cluster.</extracomment>
        <translation>Konte&amp;xtdatei importieren…</translation>
    </message>
    <message>
        <source>The console keeps trying to connect.</source>
        <translation>Die Konsole versucht es automatisch erneut.</translation>
    </message>
    <message>
        <source>&amp;Retry now</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>&amp;Jetzt erneut versuchen</translation>
    </message>
    <message>
        <source>To start a node on this computer, run this command. Then connect to 127.0.0.1:%1.</source>
        <extracomment>%1 is a port.</extracomment>
        <translation>Starten Sie mit diesem Befehl einen Knoten auf diesem Computer. Verbinden Sie sich dann mit 127.0.0.1:%1.</translation>
    </message>
</context>
<context>
    <name>nesoi::WindowMenus</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ansicht</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <extracomment>Menu with commands that lead to other places in the program.</extracomment>
        <translation>&amp;Gehe zu</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
    <message>
        <source>&amp;Connections…</source>
        <translation>&amp;Verbindungen…</translation>
    </message>
    <message>
        <source>&amp;Disconnect</source>
        <translation>Verbindung &amp;trennen</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Beenden</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>Ver&amp;größern</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>Ver&amp;kleinern</translation>
    </message>
    <message>
        <source>&amp;Normal size</source>
        <translation>&amp;Normale Größe</translation>
    </message>
    <message>
        <source>F&amp;ind anything…</source>
        <extracomment>Opens the command palette.</extracomment>
        <translation>Alles &amp;finden…</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <extracomment>Returns to the previous place.</extracomment>
        <translation>&amp;Zurück</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>&amp;Vorwärts</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>&amp;Tastenkürzel</translation>
    </message>
    <message>
        <source>&amp;About Nesoi</source>
        <translation>&amp;Über Nesoi</translation>
    </message>
    <message>
        <source>New &amp;Window</source>
        <translation>Neues &amp;Fenster</translation>
    </message>
    <message>
        <source>Co&amp;mpare With…</source>
        <extracomment>Compares the cluster with another one or with a file.</extracomment>
        <translation>Ver&amp;gleichen mit…</translation>
    </message>
    <message>
        <source>Cl&amp;ose Window</source>
        <translation>Fenster s&amp;chließen</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>Ab&amp;melden</translation>
    </message>
    <message>
        <source>Use Another &amp;Token…</source>
        <translation>Anderes Token ver&amp;wenden…</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>&amp;Anmelden…</translation>
    </message>
    <message>
        <source>Import a Context File…</source>
        <translation>Kontextdatei importieren…</translation>
    </message>
    <message>
        <source>Undo Last Change…</source>
        <extracomment>Undoes the last change that the user has sent to the cluster.</extracomment>
        <translation>Letzte Ä&amp;nderung rückgängig…</translation>
    </message>
</context>
<context>
    <name>nesoi::WriteNotice</name>
    <message>
        <source>The node has accepted the change alone, without the leader.</source>
        <translation>Der Knoten hat die Änderung allein angenommen, ohne den Leader.</translation>
    </message>
    <message>
        <source>A change through another node may overwrite it, so check the history later.</source>
        <translation>Eine Änderung über einen anderen Knoten kann sie überschreiben. Prüfen Sie daher später den Verlauf.</translation>
    </message>
    <message>
        <source>The node has accepted the change</source>
        <translation>Der Knoten hat die Änderung angenommen</translation>
    </message>
    <message>
        <source>Saved only on a node that is cut off</source>
        <translation>Nur auf einem abgeschnittenen Knoten gespeichert</translation>
    </message>
</context>
</TS>
