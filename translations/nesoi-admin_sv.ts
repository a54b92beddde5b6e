<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="sv" sourcelanguage="en">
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
        <translation>Här står inget ännu. Börja med { och }.</translation>
    </message>
    <message>
        <source>Expected a value: a string in &quot;quotes&quot;, a number, true, false, null, { } or [ ].</source>
        <translation>Här förväntas ett värde: en sträng inom &quot;citattecken&quot;, ett tal, true, false, null, { } eller [ ].</translation>
    </message>
    <message>
        <source>Expected a key in &quot;quotes&quot;.</source>
        <extracomment>The name of a member of a JSON object.</extracomment>
        <translation>Här förväntas en nyckel inom &quot;citattecken&quot;.</translation>
    </message>
    <message>
        <source>Expected a colon between the key and its value.</source>
        <translation>Det saknas ett kolon mellan nyckeln och värdet.</translation>
    </message>
    <message>
        <source>A comma or a closing bracket is missing before this.</source>
        <translation>Ett komma eller en avslutande parentes saknas före detta.</translation>
    </message>
    <message>
        <source>Remove this comma: nothing follows before the closing bracket.</source>
        <translation>Ta bort kommat: inget följer före den avslutande parentesen.</translation>
    </message>
    <message>
        <source>This bracket does not match the last opening bracket.</source>
        <translation>Den här parentesen matchar inte den senaste inledande parentesen.</translation>
    </message>
    <message>
        <source>This bracket is never closed.</source>
        <translation>Den här parentesen avslutas aldrig.</translation>
    </message>
    <message>
        <source>This string has no closing quote.</source>
        <translation>Strängen saknar avslutande citattecken.</translation>
    </message>
    <message>
        <source>Write this character as an escape sequence, such as \t for a tab.</source>
        <translation>Skriv tecknet som en escape-sekvens, till exempel \t för en tabb.</translation>
    </message>
    <message>
        <source>After a backslash, JSON allows only &quot; \ / b f n r t and u with four hexadecimal digits. Write a backslash itself as \\.</source>
        <translation>Efter ett omvänt snedstreck tillåter JSON bara &quot; \ / b f n r t och u med fyra hexadecimala siffror. Skriv ett omvänt snedstreck som \\.</translation>
    </message>
    <message>
        <source>This is not a valid JSON number. If it is a string, put it in &quot;quotes&quot;.</source>
        <translation>Det här är inget giltigt JSON-tal. Sätt det inom &quot;citattecken&quot; om det är en sträng.</translation>
    </message>
    <message>
        <source>Only the words true, false and null are valid without quotes. Put any other text in &quot;quotes&quot;.</source>
        <translation>Bara orden true, false och null är giltiga utan citattecken. Sätt annan text inom &quot;citattecken&quot;.</translation>
    </message>
    <message>
        <source>Unexpected text after the end of the JSON value.</source>
        <translation>Inget får följa här: JSON-texten är slut före detta.</translation>
    </message>
    <message>
        <source>Expected an object in braces: { }.</source>
        <translation>Här förväntas ett objekt inom klammerparenteser: { }.</translation>
    </message>
    <message>
        <source>This is nested too deeply.</source>
        <translation>Detta är nästlat för djupt.</translation>
    </message>
    <message>
        <source>This number has too many digits to be stored exactly. Put it in &quot;quotes&quot;.</source>
        <translation>Talet har för många siffror för att kunna sparas exakt. Sätt det inom &quot;citattecken&quot;.</translation>
    </message>
    <message>
        <source>This key is used twice here. Choose another one.</source>
        <translation>Nyckeln används två gånger här. Välj en annan.</translation>
    </message>
    <message>
        <source>This duration must be longer than 0 seconds, and at most 10 years.</source>
        <translation>Tiden måste vara längre än 0 sekunder och högst 10 år.</translation>
    </message>
    <message>
        <source>Expected a URL such as https://10.0.0.7:4322/nesoi, without spaces or “#”.</source>
        <translation>Här förväntas en URL, till exempel https://10.0.0.7:4322/nesoi, utan blanksteg och ”#”.</translation>
    </message>
    <message>
        <source>A secret has 16 to 256 characters. The secret of another web-hook cannot be copied.</source>
        <translation>En hemlighet har 16 till 256 tecken. Hemligheten för en annan webbhook kan inte kopieras.</translation>
    </message>
    <message>
        <source>A rule needs the path of an application or a service, such as /app/shop, a whole collection such as /srv, or a prefix such as /app/shop*.</source>
        <translation>En regel behöver sökvägen till en applikation eller en tjänst, som /app/shop, en hel samling, som /srv, eller ett prefix, som /app/shop*.</translation>
    </message>
    <message>
        <source>The field “config” is missing. It must hold the configuration.</source>
        <extracomment>Do not translate the word in quotes.</extracomment>
        <translation>Konfigurationen ska stå i fältet ”config”, som saknas här.</translation>
    </message>
    <message>
        <source>Add the field “%1”.</source>
        <translation>Lägg till fältet ”%1”.</translation>
    </message>
    <message>
        <source>This must be the name of the resource. To change it, use More → Rename.</source>
        <translation>Här måste resursens namn stå. Använd Mer → Byt namn för att ändra det.</translation>
    </message>
    <message>
        <source>Endpoints must map names to strings, such as {&quot;http&quot;: &quot;http://10.0.0.7/&quot;}.</source>
        <translation>Slutpunkter måste koppla namn till strängar, till exempel {&quot;http&quot;: &quot;http://10.0.0.7/&quot;}.</translation>
    </message>
    <message>
        <source>Expected true or false.</source>
        <translation>Här kan bara true eller false stå.</translation>
    </message>
    <message>
        <source>Expected a timestamp in UTC, such as &quot;2027-01-31 12:00:00&quot;.</source>
        <translation>Här förväntas en tidsstämpel i UTC, till exempel &quot;2027-01-31 12:00:00&quot;.</translation>
    </message>
    <message>
        <source>“config” must match the values in the application&apos;s file. Edit the file on the “Configuration” tab.</source>
        <extracomment>Do not translate &quot;config&quot;.</extracomment>
        <translation>”config” måste ha samma värden som applikationens fil. Redigera filen på fliken ”Konfiguration”.</translation>
    </message>
    <message>
        <source>The patches in “for” need a format with keys. Remove them, or choose another format.</source>
        <extracomment>Do not translate &quot;for&quot;.</extracomment>
        <translation>Patcharna i ”for” kräver ett format med nycklar. Ta bort dem eller välj ett annat format.</translation>
    </message>
    <message>
        <source>The file contains a character that its encoding, Latin-1, cannot represent. Remove it, or set “encoding” to utf-8 on the “Document” tab.</source>
        <extracomment>Do not translate &quot;encoding&quot;.</extracomment>
        <translation>Filen har ett tecken som saknas i dess teckenkodning, Latin-1. Ta bort det eller sätt ”encoding” till utf-8 på fliken ”Dokument”.</translation>
    </message>
    <message>
        <source>%1 To keep the text as it is, choose the format “%2”.</source>
        <extracomment>%1: a sentence that says what is wrong. %2: such as &quot;YAML&quot;.</extracomment>
        <translation>%1 Välj formatet ”%2” för att behålla texten som den är.</translation>
    </message>
    <message>
        <source>This is %1, not JSON.</source>
        <translation>Det här är %1, inte JSON.</translation>
    </message>
    <message>
        <source>JSON has no comments.</source>
        <translation>JSON tillåter inga kommentarer.</translation>
    </message>
    <message>
        <source>Not valid as %1: %2.</source>
        <extracomment>%1: such as &quot;YAML&quot;. %2: the cause, in English.</extracomment>
        <translation>Ogiltigt som %1: %2.</translation>
    </message>
    <message>
        <source>Schema, with the patch “%1” in “for”: %2.</source>
        <extracomment>%1: name of a patch. %2: in English, such as &quot;pool.max must be at most 100&quot;. Do not translate &quot;for&quot;.</extracomment>
        <translation>Schema, med patchen ”%1” i ”for”: %2.</translation>
    </message>
    <message>
        <source>Schema: %1.</source>
        <extracomment>%1: in English, such as &quot;pool.max must be at most 100&quot;.</extracomment>
        <translation>Schema: %1.</translation>
    </message>
    <message>
        <source>JSON file</source>
        <extracomment>A format. It keeps comments and white space, unlike the format &quot;JSON&quot;.</extracomment>
        <translation>JSON-fil</translation>
    </message>
    <message>
        <source>Plain text</source>
        <extracomment>A format: any text.</extracomment>
        <translation>Ren text</translation>
    </message>
    <message>
        <source>Nesoi reads YAML 1.2. Programs that read YAML 1.1, such as Spring and PyYAML, get another value. Write strings in quotes, and numbers as plain decimals.</source>
        <translation>Nesoi läser YAML 1.2. Program som läser YAML 1.1, till exempel Spring och PyYAML, får ett annat värde. Skriv strängar inom citattecken och tal som vanliga decimaltal.</translation>
    </message>
    <message>
        <source>Nesoi and YAML 1.2 read %1, but programs that read YAML 1.1, such as Spring and PyYAML, get %2. Write strings in quotes, and numbers as plain decimals.</source>
        <extracomment>%1, %2: two values, such as 10 and 8.</extracomment>
        <translation>Nesoi och YAML 1.2 läser %1, men program som läser YAML 1.1, till exempel Spring och PyYAML, får %2. Skriv strängar inom citattecken och tal som vanliga decimaltal.</translation>
    </message>
    <message>
        <source>A word that begins with “!” is a tag, so Nesoi reads null, and PyYAML refuses the file. Put the value in quotes.</source>
        <translation>Ett ord som börjar med ”!” är en tagg, så Nesoi läser null och PyYAML avvisar filen. Sätt värdet inom citattecken.</translation>
    </message>
    <message>
        <source>This “---” adds an empty document. Nesoi reads a list of documents, but Spring ignores the empty one. Remove the line.</source>
        <translation>Detta ”---” lägger till ett tomt dokument. Nesoi läser en lista med dokument, men Spring ignorerar det tomma. Ta bort raden.</translation>
    </message>
    <message>
        <source>Spring can limit the document that begins here to a profile, but Nesoi always reads it. Use a separate application for each profile.</source>
        <translation>Spring kan begränsa dokumentet som börjar här till en profil, men Nesoi läser det alltid. Använd en egen applikation för varje profil.</translation>
    </message>
    <message>
        <source>Nesoi reads one key with dots, so the schema&apos;s rules for that path do not apply. Spring reads nested keys. Write them nested.</source>
        <translation>Nesoi läser en enda nyckel med punkter, så schemats regler för den sökvägen gäller inte. Spring läser nästlade nycklar. Skriv dem nästlade.</translation>
    </message>
    <message>
        <source>Nesoi cuts the comment from this value, but systemd and Python&apos;s configparser keep it. Move the comment to a line of its own.</source>
        <translation>Nesoi tar bort kommentaren från det här värdet, men systemd och Pythons configparser behåller den. Flytta kommentaren till en egen rad.</translation>
    </message>
    <message>
        <source>Nesoi keeps the “#” in this value, but the dotenv of Node.js ends the value there. Put the value in quotes.</source>
        <translation>Nesoi behåller ”#” i det här värdet, men dotenv i Node.js avslutar värdet där. Sätt värdet inom citattecken.</translation>
    </message>
    <message>
        <source>Nesoi keeps the backticks around this value, but the dotenv of Node.js removes them. Use quotes instead.</source>
        <translation>Nesoi behåller de grava accenterna runt det här värdet, men dotenv i Node.js tar bort dem. Använd citattecken i stället.</translation>
    </message>
    <message>
        <source>Nesoi reads only this value of the key. Other programs also read the one in line %L1, or refuse the file.</source>
        <translation>Nesoi läser bara det här värdet för nyckeln. Andra program läser även det på rad %L1 eller avvisar filen.</translation>
    </message>
    <message>
        <source>Nesoi merges this section with the one in line %L1. Other programs keep them apart, or refuse the file.</source>
        <translation>Nesoi slår ihop det här avsnittet med det på rad %L1. Andra program håller isär dem eller avvisar filen.</translation>
    </message>
    <message>
        <source>Nesoi keeps the backslash at the end of this line, but systemd continues the value in the next line. Write the value in one line.</source>
        <translation>Nesoi behåller det omvända snedstrecket i slutet av raden, men systemd fortsätter värdet på nästa rad. Skriv värdet på en rad.</translation>
    </message>
    <message>
        <source>This line has a no-break space (U+00A0). It looks like a space, but Nesoi reads it as a part of the key or the value. Replace it with a space.</source>
        <translation>Raden har ett hårt mellanslag (U+00A0). Det ser ut som ett mellanslag, men Nesoi läser det som en del av nyckeln eller värdet. Byt ut det mot ett mellanslag.</translation>
    </message>
    <message>
        <source>Nesoi reads this file as Unicode, but Java programs may read it as Latin-1. Write the characters outside of ASCII as \uXXXX.</source>
        <translation>Nesoi läser filen som Unicode, men Java-program kan läsa den som Latin-1. Skriv tecken utanför ASCII som \uXXXX.</translation>
    </message>
    <message>
        <source>Nesoi skips the byte order mark of this file, but Java, Python&apos;s configparser and shells read it as text. Store the file without it.</source>
        <translation>Nesoi hoppar över filens byteordningsmärke, men Java, Pythons configparser och skal läser det som text. Spara filen utan det.</translation>
    </message>
    <message>
        <source>Further places of this kind: %L1.</source>
        <translation>Fler ställen av det här slaget: %L1.</translation>
    </message>
    <message>
        <source>This change removes all keys of the configuration.</source>
        <translation>Ändringen tar bort alla nycklar i konfigurationen.</translation>
    </message>
</context>
<context>
    <name>HookTexts</name>
    <message>
        <source>The last attempt timed out.</source>
        <translation>Senaste gången kom inget svar i tid.</translation>
    </message>
    <message>
        <source>The last attempt could not reach the receiver.</source>
        <translation>Senaste gången kunde mottagaren inte nås.</translation>
    </message>
    <message>
        <source>In the last attempt, the TLS connection failed or was not trusted.</source>
        <translation>Senaste gången misslyckades TLS-anslutningen eller var inte betrodd.</translation>
    </message>
    <message>
        <source>In the last attempt, the node was not allowed to send to this address.</source>
        <extracomment>The operators of a node decide where it may send notifications.</extracomment>
        <translation>Senaste gången fick noden inte skicka dit.</translation>
    </message>
    <message>
        <source>The last response had status %1.</source>
        <extracomment>%1: an HTTP status, such as 503.</extracomment>
        <translation>Det senaste svaret hade status %1.</translation>
    </message>
    <message>
        <source>The next attempt is about to start.</source>
        <translation>Ett nytt försök görs alldeles strax.</translation>
    </message>
    <message>
        <source>Next attempt in %1.</source>
        <extracomment>When a notification is sent again. %1: a duration, such as &quot;8 s&quot;.</extracomment>
        <translation>Nästa försök om %1.</translation>
    </message>
    <message>
        <source>Idle</source>
        <extracomment>State of a web-hook, as a title: nothing has been delivered to it yet.</extracomment>
        <translation>Vilar</translation>
    </message>
    <message>
        <source>Healthy</source>
        <extracomment>State of a web-hook, as a title.</extracomment>
        <translation>Frisk</translation>
    </message>
    <message>
        <source>Last Attempt Failed</source>
        <extracomment>State of a web-hook, as a title: a test was not received, and there is nothing else to send.</extracomment>
        <translation>Senaste försöket misslyckades</translation>
    </message>
    <message>
        <source>Retrying</source>
        <extracomment>State of a web-hook, as a title: the last delivery failed and will be repeated.</extracomment>
        <translation>Försöker igen</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>State of a web-hook, as a title: deliveries have failed, and nothing is sent until there is a new change.</extracomment>
        <translation>Misslyckas</translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Title if the state of a web-hook is unknown.</extracomment>
        <translation>Leveranser</translation>
    </message>
    <message numerus="yes">
        <source>%Ln attempt(s) in a row have failed.</source>
        <extracomment>How many deliveries to a web-hook have failed in a row.</extracomment>
        <translation>
            <numerusform>%Ln försök har misslyckats.</numerusform>
            <numerusform>%Ln försök i rad har misslyckats.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing has been sent to this web-hook yet.</source>
        <translation>Inget har skickats till den ännu.</translation>
    </message>
    <message>
        <source>The last notification was received %1.</source>
        <comment>%1 is how long ago</comment>
        <translation>Det senaste meddelandet togs emot %1.</translation>
    </message>
    <message>
        <source>No notification is pending.</source>
        <translation>Inget väntar på att skickas.</translation>
    </message>
    <message>
        <source>Deliveries have stopped until %1 changes or a test succeeds.</source>
        <extracomment>%1: the resource that a web-hook watches, such as &quot;/app/shop&quot;.</extracomment>
        <translation>Försöken är inställda tills %1 ändras eller ett test tas emot.</translation>
    </message>
    <message>
        <source>The last attempt sent nothing, because the leader could not write to its disk.</source>
        <translation>Senaste gången skickades inget, eftersom ledaren inte kunde skriva till sin disk.</translation>
    </message>
    <message>
        <source>Redirects are not followed. Enter the new address of the receiver.</source>
        <translation>Omdirigeringar följs inte. Ange mottagarens nya adress.</translation>
    </message>
    <message>
        <source>The receiver requires a signature or a password. Compare the secret with the one that the receiver uses, or add a user and a password to the address.</source>
        <translation>Mottagaren kräver en signatur eller ett lösenord. Jämför hemligheten med den som mottagaren använder, eller lägg till användare och lösenord i adressen.</translation>
    </message>
    <message>
        <source>The receiver responds, but not at this address. Correct the path in the address.</source>
        <translation>Mottagaren svarar, men inte på den här adressen. Rätta sökvägen i adressen.</translation>
    </message>
    <message>
        <source>The receiver was reached, but reported an error. Check its response below, and its log.</source>
        <translation>Mottagaren nåddes, men hade ett problem. Se svaret nedan och mottagarens logg.</translation>
    </message>
    <message>
        <source>The receiver must respond first and do slow work afterwards. If it already does, a firewall may be dropping the requests.</source>
        <translation>Mottagaren måste svara först och göra långsamt arbete efteråt. Om den är snabb kan det vara en brandvägg som stoppar begäran.</translation>
    </message>
    <message>
        <source>Check that the receiver is running, that the host and port in its address are correct, and that no firewall blocks the nodes from reaching it.</source>
        <translation>Kontrollera att mottagaren körs, att värden och porten i dess adress stämmer och att ingen brandvägg finns mellan den och noderna.</translation>
    </message>
    <message>
        <source>The receiver needs a certificate for its host name, issued by a CA that the nodes trust.</source>
        <translation>Mottagaren behöver ett certifikat för sitt värdnamn, utfärdat av en certifikatutfärdare som noderna litar på.</translation>
    </message>
    <message>
        <source>Choose another receiver, or allow this one with the --hook-allow option of the nodes.</source>
        <translation>Välj en annan mottagare, eller tillåt den här med nodernas alternativ --hook-allow.</translation>
    </message>
    <message>
        <source>Free up space on the leader&apos;s disk. See its log for details.</source>
        <translation>Frigör utrymme på ledarens disk. Dess logg säger mer.</translation>
    </message>
</context>
<context>
    <name>SecretDialog</name>
    <message>
        <source>New Token</source>
        <translation>Ny token</translation>
    </message>
    <message>
        <source>Copy the token %1 now. It will not be shown again.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>Kopiera token %1 nu. Den visas aldrig igen.</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>&amp;Kopiera och stäng</translation>
    </message>
    <message>
        <source>The file was not saved: %1. Try again, or copy the token.</source>
        <extracomment>%1: the reason.</extracomment>
        <translation>Filen sparades inte: %1. Försök igen eller kopiera token.</translation>
    </message>
    <message>
        <source>Only you can read the saved file. Use it with this command:</source>
        <translation>Bara du kan läsa den sparade filen. Använd den med det här kommandot:</translation>
    </message>
    <message>
        <source>The file has no CA, so clients must already trust the nodes.</source>
        <translation>Filen har ingen CA, så klienterna måste redan lita på noderna.</translation>
    </message>
    <message>
        <source>&amp;Save as Context File…</source>
        <translation>&amp;Spara som kontextfil…</translation>
    </message>
</context>
<context>
    <name>main</name>
    <message>
        <source>Console of Nesoi, the configuration and service discovery server.</source>
        <translation>Konsol för Nesoi, servern för konfiguration och tjänsteupptäckt.</translation>
    </message>
    <message>
        <source>Connects to the cluster that these nodes belong to; one is enough.</source>
        <extracomment>Help text of the option --connect.</extracomment>
        <translation>Ansluter till klustret som de här noderna hör till; en räcker.</translation>
    </message>
    <message>
        <source>ADDRESS[,ADDRESS…]</source>
        <extracomment>Placeholder for the value of the option --connect.</extracomment>
        <translation>ADRESS[,ADRESS…]</translation>
    </message>
    <message>
        <source>Unexpected argument “%1”. See --help.</source>
        <extracomment>%1 is an unexpected argument on the command line.</extracomment>
        <translation>Oväntat argument ”%1”. Se --help.</translation>
    </message>
</context>
<context>
    <name>nesoi::Age</name>
    <message>
        <source>just now</source>
        <translation>just nu</translation>
    </message>
    <message numerus="yes">
        <source>%n s ago</source>
        <extracomment>How long ago something happened. Keep it short: it is shown in a table column.</extracomment>
        <translation>
            <numerusform>för %n s sedan</numerusform>
            <numerusform>för %n s sedan</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n min ago</source>
        <translation>
            <numerusform>för %n min sedan</numerusform>
            <numerusform>för %n min sedan</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n h ago</source>
        <translation>
            <numerusform>för %n h sedan</numerusform>
            <numerusform>för %n h sedan</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) ago</source>
        <translation>
            <numerusform>för %n dag sedan</numerusform>
            <numerusform>för %n dagar sedan</numerusform>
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
        <translation>Noden svarade %1 (%2).</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationList</name>
    <message>
        <source>Applications</source>
        <translation>Applikationer</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Filtrera på namn</translation>
    </message>
    <message>
        <source>New Application…</source>
        <translation>Ny applikation…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>%Ln applikation</numerusform>
            <numerusform>%Ln applikationer</numerusform>
        </translation>
    </message>
    <message>
        <source>No applications yet</source>
        <translation>Inga applikationer ännu</translation>
    </message>
    <message>
        <source>An application has a name, and a configuration that its programs read and watch.</source>
        <translation>En applikation har ett namn och en konfiguration som dess program läser och bevakar.</translation>
    </message>
    <message>
        <source>The filter searches only names. A name must contain all the words.</source>
        <translation>Bara namnen genomsöks; varje namn måste innehålla alla orden.</translation>
    </message>
    <message>
        <source>Reading applications…</source>
        <translation>Läser applikationer…</translation>
    </message>
    <message>
        <source>Applications appear as soon as a node can be reached.</source>
        <translation>Applikationer visas så snart en nod svarar.</translation>
    </message>
    <message>
        <source>Only Failing</source>
        <translation>Endast de som misslyckas</translation>
    </message>
    <message>
        <source>No application is known to be failing</source>
        <translation>Det är inte känt att någon applikation misslyckas</translation>
    </message>
</context>
<context>
    <name>nesoi::ApplicationModel</name>
    <message>
        <source>Name</source>
        <extracomment>Title of a column: the name of an application.</extracomment>
        <translation>Namn</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when it was last changed.</extracomment>
        <translation>Uppdaterad</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>Instanser</translation>
    </message>
    <message>
        <source>How many instances serve with the application.</source>
        <translation>Hur många instanser som är i drift med applikationen.</translation>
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
        <translation>Applikationer</translation>
    </message>
    <message>
        <source>&amp;New Application…</source>
        <translation>&amp;Ny applikation…</translation>
    </message>
    <message>
        <source>Show Its &amp;Web-hooks</source>
        <translation>Visa dess &amp;webbhookar</translation>
    </message>
    <message>
        <source>No application selected</source>
        <translation>Ingen applikation vald</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>Välj en i listan för att visa och redigera den.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s) selected</source>
        <translation>
            <numerusform>%Ln applikation vald</numerusform>
            <numerusform>%Ln applikationer valda</numerusform>
        </translation>
    </message>
    <message>
        <source>New &amp;Token for This Application…</source>
        <translation>Ny t&amp;oken för den här applikationen…</translation>
    </message>
    <message>
        <source>Delete Schema…</source>
        <translation>Ta bort schema…</translation>
    </message>
</context>
<context>
    <name>nesoi::BannerView</name>
    <message>
        <source>Note</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Information</translation>
    </message>
    <message>
        <source>Done</source>
        <extracomment>Read out by screen readers before a message about a success.</extracomment>
        <translation>Klart</translation>
    </message>
    <message>
        <source>Warning</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Varning</translation>
    </message>
    <message>
        <source>Error</source>
        <extracomment>Read out by screen readers before a message.</extracomment>
        <translation>Fel</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>Read out by screen readers. %1 is a word such as &quot;Error&quot;, %2 the message.</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Dismiss (Esc)</source>
        <extracomment>Tool tip of the button that closes a message.</extracomment>
        <translation>Dölj (Esc)</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Dölj</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more message(s)</source>
        <extracomment>Button in a message: shows the next of the hidden ones.</extracomment>
        <translation>
            <numerusform>%Ln meddelande till</numerusform>
            <numerusform>%Ln meddelanden till</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSearchBar</name>
    <message>
        <source>Time range</source>
        <translation>Tidsintervall</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>När som helst</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>I dag</translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation>I går</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Senaste 7 dagarna</translation>
    </message>
    <message>
        <source>Start of the time range</source>
        <translation>Tidsintervallets början</translation>
    </message>
    <message>
        <source>End of the time range</source>
        <translation>Tidsintervallets slut</translation>
    </message>
    <message>
        <source>Filter by any word, or like this: %1</source>
        <extracomment>%1: an example of a filter.</extracomment>
        <translation>Filtrera på valfritt ord eller så här: %1</translation>
    </message>
    <message>
        <source>Filter by path, author, key or reason</source>
        <translation>Filtrera på sökväg, författare, nyckel eller anledning</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeSet</name>
    <message>
        <source>Order of the keys</source>
        <translation>Nycklarnas ordning</translation>
    </message>
    <message>
        <source>Order in %1</source>
        <translation>Ordning i %1</translation>
    </message>
    <message>
        <source>The whole resource</source>
        <translation>Hela resursen</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Fil</translation>
    </message>
    <message>
        <source>This choice makes line %L1 of the file invalid. Choose the changes around that line together.</source>
        <translation>Med det här valet blir rad %L1 i filen ogiltig. Välj ändringarna runt den tillsammans.</translation>
    </message>
    <message>
        <source>This choice is not valid: %1</source>
        <translation>Det här valet är ogiltigt: %1</translation>
    </message>
    <message>
        <source>Line %L1</source>
        <translation>Rad %L1</translation>
    </message>
    <message>
        <source>%1 (differs from the file)</source>
        <extracomment>%1: a key such as &quot;config.pool.max&quot;.</extracomment>
        <translation>%1 (skiljer sig från filen)</translation>
    </message>
    <message>
        <source>This choice makes the file invalid. Choose adjacent changes together.</source>
        <translation>Med det här valet blir filen ogiltig. Välj intilliggande ändringar tillsammans.</translation>
    </message>
    <message>
        <source>The format of the file cannot hold the chosen value of “%1”. Leave out that change, or choose the change of the file, too.</source>
        <translation>Filens format kan inte innehålla det valda värdet för ”%1”. Utelämna den ändringen eller välj även ändringen av filen.</translation>
    </message>
    <message>
        <source>This choice has a character that the file&apos;s encoding, Latin-1, cannot represent. Leave out that change, or choose the change of the encoding, too.</source>
        <translation>Det här valet har ett tecken som saknas i filens teckenkodning, Latin-1. Utelämna den ändringen eller välj även ändringen av teckenkodningen.</translation>
    </message>
    <message>
        <source>The file sets “%1” several times, so it is not clear which line to change. Leave out that change, and edit the file.</source>
        <translation>Filen anger ”%1” flera gånger, så det är oklart vilken rad som ska ändras. Utelämna den ändringen och redigera filen.</translation>
    </message>
    <message>
        <source>A YAML anchor shares the value of “%1” with other keys. Choose their changes together.</source>
        <translation>Ett YAML-ankare delar värdet för ”%1” med andra nycklar. Välj deras ändringar tillsammans.</translation>
    </message>
    <message>
        <source>This choice adds or removes only a part of a document of the file. Choose the changes around its line “---” together.</source>
        <translation>Det här valet lägger till eller tar bort bara en del av ett dokument i filen. Välj ändringarna runt dess rad ”---” tillsammans.</translation>
    </message>
    <message>
        <source>The layout of the file leaves no place for the chosen value of “%1”. Choose all changes of the file, or edit it.</source>
        <translation>Filens layout lämnar ingen plats för det valda värdet för ”%1”. Välj alla ändringar i filen eller redigera den.</translation>
    </message>
    <message>
        <source>Comments, order and layout</source>
        <extracomment>A change of a file that changes no value.</extracomment>
        <translation>Kommentarer, ordning och layout</translation>
    </message>
    <message>
        <source>Create the resource</source>
        <translation>Skapa resursen</translation>
    </message>
    <message>
        <source>All patches</source>
        <translation>Alla patchar</translation>
    </message>
    <message>
        <source>Patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>Patch för %1</translation>
    </message>
    <message>
        <source>%1 (patch for %2)</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. %2: name of a host or a label.</extracomment>
        <translation>%1 (patch för %2)</translation>
    </message>
    <message>
        <source>Versions of secrets</source>
        <translation>Hemligheternas versioner</translation>
    </message>
    <message>
        <source>%1 (not in the configuration)</source>
        <extracomment>A key that is in the document of an application, but not in its configuration.</extracomment>
        <translation>%1 (inte i konfigurationen)</translation>
    </message>
    <message>
        <source>Spelling of the patches</source>
        <translation>Patcharnas skrivsätt</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangeView</name>
    <message>
        <source>secret</source>
        <extracomment>A note on a change: it has a password or a key.</extracomment>
        <translation>hemlighet</translation>
    </message>
    <message>
        <source>for some hosts</source>
        <extracomment>A note on a change: it only applies to certain hosts.</extracomment>
        <translation>för vissa värdar</translation>
    </message>
    <message>
        <source>List of changes</source>
        <translation>Lista över ändringar</translation>
    </message>
    <message>
        <source>Choose &amp;All Changes</source>
        <translation>Välj &amp;alla ändringar</translation>
    </message>
    <message>
        <source>Choose &amp;No Change</source>
        <translation>Välj &amp;ingen ändring</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes are chosen.</source>
        <translation>%L1 av %L2 ändringar är valda.</translation>
    </message>
    <message>
        <source>left out before</source>
        <extracomment>A note on a change: the user has cleared its checkbox in an earlier review.</extracomment>
        <translation>utelämnad tidigare</translation>
    </message>
    <message>
        <source>Key</source>
        <extracomment>Title of a column with the keys of a configuration.</extracomment>
        <translation>Nyckel</translation>
    </message>
</context>
<context>
    <name>nesoi::ChangesPage</name>
    <message>
        <source>Then</source>
        <translation>Då</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Nu</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Ändringar</translation>
    </message>
    <message>
        <source>&amp;Compare With Now…</source>
        <extracomment>Button: asks for an earlier point in time.</extracomment>
        <translation>&amp;Jämför med nu…</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Skillnad</translation>
    </message>
    <message>
        <source>What this change did</source>
        <translation>Vad ändringen gjorde</translation>
    </message>
    <message>
        <source>What is different now</source>
        <translation>Vad som är annorlunda nu</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges a change that was lost with the current version.</extracomment>
        <translation>&amp;Slå ihop…</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Brings an old version back.</extracomment>
        <translation>Å&amp;terställ…</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Exportera</translation>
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
        <translation>%1 kunde inte skrivas</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) were exported</source>
        <translation>
            <numerusform>%Ln ändring exporterades</numerusform>
            <numerusform>%Ln ändringar exporterades</numerusform>
        </translation>
    </message>
    <message>
        <source>The list is paused and does not show new changes.</source>
        <translation>Listan är pausad och visar inga nya ändringar.</translation>
    </message>
    <message>
        <source>Who changed what. Select two versions of a resource to compare them, or several changes to undo them.</source>
        <translation>Vem som ändrat vad. Markera två versioner av en resurs för att jämföra dem, eller flera ändringar för att ångra dem.</translation>
    </message>
    <message>
        <source>Con&amp;tinue</source>
        <extracomment>Button: the list no longer follows changes.</extracomment>
        <translation>&amp;Fortsätt</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pausa</translation>
    </message>
    <message>
        <source>Restores this version. Shows the difference before anything is sent.</source>
        <translation>Återställer den här versionen. Visar skillnaden innan något skickas.</translation>
    </message>
    <message>
        <source>&amp;Undo…</source>
        <extracomment>Undoes the selected changes.</extracomment>
        <translation>&amp;Ångra…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xportera…</translation>
    </message>
    <message>
        <source>Some selected changes will not be undone, because later changes to the same resource are not selected.</source>
        <translation>Vissa valda ändringar ångras inte, eftersom senare ändringar av samma resurs inte är valda.</translation>
    </message>
    <message>
        <source>Writes the listed changes to a file, including older ones</source>
        <translation>Skriver de listade ändringarna till en fil, även de äldre</translation>
    </message>
    <message>
        <source>&amp;Load All</source>
        <extracomment>Button: reads the whole history.</extracomment>
        <translation>&amp;Läs in alla</translation>
    </message>
    <message>
        <source>Show h&amp;osts</source>
        <translation>Visa vär&amp;dar</translation>
    </message>
    <message>
        <source>Each instance updates its host record when it gets a new configuration</source>
        <translation>Varje instans ändrar sin värd när den får en ny konfiguration</translation>
    </message>
    <message>
        <source>State at</source>
        <extracomment>Label before a date and a time.</extracomment>
        <translation>Läget den</translation>
    </message>
    <message>
        <source>The history no longer has that change</source>
        <translation>Ändringen finns inte längre i historiken</translation>
    </message>
    <message>
        <source>Compare an earlier state with now</source>
        <translation>Jämför ett tidigare läge med nuläget</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Jämför</translation>
    </message>
    <message>
        <source>Lists what was different at an earlier time, and lets you restore it</source>
        <translation>Visar vad som var annorlunda vid en tidigare tidpunkt och kan återställa det</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) selected</source>
        <translation>
            <numerusform>%Ln ändring vald</numerusform>
            <numerusform>%Ln ändringar valda</numerusform>
        </translation>
    </message>
    <message>
        <source>A change on another node has overwritten this one.</source>
        <translation>En ändring på en annan nod har skrivit över den här.</translation>
    </message>
    <message>
        <source>Apply &amp;Again…</source>
        <extracomment>Button: repeats a change that another one has overwritten.</extracomment>
        <translation>T&amp;illämpa igen…</translation>
    </message>
    <message>
        <source>Undoes the selected changes, and keeps the later ones. Shows the differences before anything is sent.</source>
        <translation>Ångrar de valda ändringarna och behåller de senare. Visar skillnaderna innan något skickas.</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterClient</name>
    <message>
        <source>Cannot reach any node of the cluster.</source>
        <translation>Ingen nod i klustret kan nås.</translation>
    </message>
    <message>
        <source>%1 responds, but it is not a Nesoi node.</source>
        <translation>%1 svarar, men är ingen Nesoi-nod.</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster, “%2”.</source>
        <translation>%1 hör till ett annat kluster, ”%2”.</translation>
    </message>
    <message>
        <source>No address of a node is known.</source>
        <translation>Ingen nods adress är känd.</translation>
    </message>
    <message>
        <source>The connection to the node was lost before it responded.</source>
        <translation>Anslutningen till noden bröts innan den svarade.</translation>
    </message>
    <message>
        <source>Nothing was sent, because the connection is read-only.</source>
        <translation>Inget skickades, eftersom anslutningen är skrivskyddad.</translation>
    </message>
    <message>
        <source>%1 is cut off from the majority of its cluster.</source>
        <extracomment>%1 is the address of a node, which cannot reach more than half of the members.</extracomment>
        <translation>%1 är avskuren från majoriteten av sitt kluster.</translation>
    </message>
    <message>
        <source>%1 may have outdated data.</source>
        <extracomment>%1 is the address of a node.</extracomment>
        <translation>%1 kan ha inaktuella data.</translation>
    </message>
</context>
<context>
    <name>nesoi::ClusterMap</name>
    <message>
        <source>Map of the cluster</source>
        <translation>Karta över klustret</translation>
    </message>
    <message>
        <source>Offline. This was the state %1 ago.</source>
        <extracomment>%1 is a duration, such as &quot;3 minutes&quot;</extracomment>
        <translation>Frånkopplad. Så här var det för %1 sedan.</translation>
    </message>
    <message>
        <source>The table below lists the same nodes.</source>
        <translation>Tabellen nedan visar samma noder.</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <extracomment>Button of a map</extracomment>
        <translation>Zooma in</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <extracomment>Button of a map</extracomment>
        <translation>Zooma ut</translation>
    </message>
    <message>
        <source>Show all nodes</source>
        <extracomment>Button of a map</extracomment>
        <translation>Visa alla noder</translation>
    </message>
</context>
<context>
    <name>nesoi::CommandPalette</name>
    <message>
        <source>Command palette</source>
        <translation>Kommandopalett</translation>
    </message>
    <message>
        <source>Find an application, a service, a command…</source>
        <translation>Sök en applikation, en tjänst, ett kommando…</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Sök</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>Sökträffar</translation>
    </message>
    <message>
        <source>No matches. Try fewer letters.</source>
        <extracomment>Shown in the command palette if no command and no resource matches the text.</extracomment>
        <translation>Inga träffar. Försök med färre bokstäver.</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareDialog</name>
    <message>
        <source>Differences: %1 of %2 are shown. Equal: %3.</source>
        <translation>Skillnader: %1 av %2 visas. Lika: %3.</translation>
    </message>
    <message>
        <source>Comparing…</source>
        <translation>Jämför…</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>Ansluter till %1…</translation>
    </message>
    <message>
        <source>only in %1</source>
        <extracomment>A resource exists only there. %1: name of a cluster or a file, or a time.</extracomment>
        <translation>bara i %1</translation>
    </message>
    <message>
        <source>different</source>
        <extracomment>A resource exists in two clusters, but with different contents.</extracomment>
        <translation>olika</translation>
    </message>
    <message>
        <source>All differences</source>
        <translation>Alla skillnader</translation>
    </message>
    <message>
        <source>Copy to %1</source>
        <extracomment>Title of a dialog. %1: name of a cluster.</extracomment>
        <translation>Kopiera till %1</translation>
    </message>
    <message>
        <source>Compare %1 With %2</source>
        <extracomment>Title of a dialog. Both are names of clusters or files, or times.</extracomment>
        <translation>Jämför %1 med %2</translation>
    </message>
    <message>
        <source>Which differences are shown</source>
        <translation>Vilka skillnader som visas</translation>
    </message>
    <message>
        <source>Filter by path</source>
        <translation>Filtrera på sökväg</translation>
    </message>
    <message>
        <source>&amp;Hosts</source>
        <translation>&amp;Värdar</translation>
    </message>
    <message>
        <source>The hosts of two clusters always differ</source>
        <translation>Värdarna i två kluster skiljer sig alltid åt</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Resurs</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>Skillnad</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Skillnader</translation>
    </message>
    <message>
        <source>Copy to %1…</source>
        <translation>Kopiera till %1…</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>Den här anslutningen är skrivskyddad</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent</source>
        <translation>Visar skillnaden innan något skickas</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Stäng</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>Filen är ofullständig: fältet ”gaps” listar det som saknas.</translation>
    </message>
    <message>
        <source>%1 could not be read. %2</source>
        <extracomment>%1: name of a cluster or a file, or a time. %2: a sentence.</extracomment>
        <translation>%1 kunde inte läsas. %2</translation>
    </message>
    <message>
        <source>Restore %1 to Its State at %2</source>
        <extracomment>Title of a dialog. %1: name of a cluster. %2: a time.</extracomment>
        <translation>Återställ %1 till läget %2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) restored in %1</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>%Ln resurs återställdes i %1</numerusform>
            <numerusform>%Ln resurser återställdes i %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) copied to %1</source>
        <translation>
            <numerusform>%Ln resurs kopierades till %1</numerusform>
            <numerusform>%Ln resurser kopierades till %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1. The “Undo” button is in the main window.</source>
        <extracomment>%1: what was done.</extracomment>
        <translation>%1. Knappen ”Ångra” finns i huvudfönstret.</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <extracomment>Button: brings back the earlier versions of the selected resources.</extracomment>
        <translation>Å&amp;terställ…</translation>
    </message>
    <message>
        <source>Not compared, because you may read them on only one side: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>Inte jämförda, eftersom du bara får läsa dem på ena sidan: %1</translation>
    </message>
    <message>
        <source>%1 does not exist.</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>%1 finns inte.</translation>
    </message>
    <message>
        <source>Differences: %L1. Schemas and web-hooks are not compared.</source>
        <translation>Skillnader: %L1. Scheman och webbhookar jämförs inte.</translation>
    </message>
    <message>
        <source>The chosen keys were copied to %1</source>
        <extracomment>%1: name of an application.</extracomment>
        <translation>De valda nycklarna kopierades till %1</translation>
    </message>
    <message>
        <source>&amp;Try Again</source>
        <translation>&amp;Försök igen</translation>
    </message>
    <message>
        <source>Cannot reach %1</source>
        <extracomment>%1: name of a cluster, or address of a node.</extracomment>
        <translation>%1 kan inte nås</translation>
    </message>
    <message>
        <source>Nothing was compared</source>
        <translation>Inget jämfördes</translation>
    </message>
    <message>
        <source>Schemas and web-hooks are not compared.</source>
        <translation>Scheman och webbhookar jämförs inte.</translation>
    </message>
    <message>
        <source>Tokens, policies, secrets and rollouts are not compared.</source>
        <translation>Token, policyer, hemligheter och utrullningar jämförs inte.</translation>
    </message>
    <message>
        <source>The two applications are equal</source>
        <translation>De två applikationerna är lika</translation>
    </message>
    <message>
        <source>No difference matches the filters</source>
        <translation>Ingen skillnad matchar filtren</translation>
    </message>
    <message>
        <source>No differences, but not everything could be compared</source>
        <translation>Inga skillnader, men allt kunde inte jämföras</translation>
    </message>
    <message>
        <source>Only the hosts differ</source>
        <translation>Bara värdarna skiljer sig</translation>
    </message>
    <message>
        <source>No application matches %1 or %2</source>
        <extracomment>Both are patterns for names, such as staging-*.</extracomment>
        <translation>Ingen applikation matchar %1 eller %2</translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln pair(s) of applications</source>
        <translation>
            <numerusform>Lika: %Ln applikationspar</numerusform>
            <numerusform>Lika: %Ln applikationspar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each node</source>
        <translation>
            <numerusform>Lika: %Ln resurs på varje nod</numerusform>
            <numerusform>Lika: %Ln resurser på varje nod</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Equal: %Ln resource(s) on each side</source>
        <translation>
            <numerusform>Lika: %Ln resurs på varje sida</numerusform>
            <numerusform>Lika: %Ln resurser på varje sida</numerusform>
        </translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Filtrera på namn</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Applikation</translation>
    </message>
</context>
<context>
    <name>nesoi::CompareWithDialog</name>
    <message>
        <source>Compare With a File</source>
        <translation>Jämför med en fil</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alla filer (*)</translation>
    </message>
    <message>
        <source>Compare %1 With</source>
        <extracomment>Title of a dialog. %1: name of a cluster or an application. The user then chooses another one.</extracomment>
        <translation>Jämför %1 med</translation>
    </message>
    <message>
        <source>&amp;Saved connection, or address of a node</source>
        <translation>&amp;Sparad anslutning eller en nods adress</translation>
    </message>
    <message>
        <source>&amp;File…</source>
        <extracomment>Button: compares the cluster with an exported file.</extracomment>
        <translation>&amp;Fil…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Avbryt</translation>
    </message>
    <message>
        <source>&amp;Compare</source>
        <translation>&amp;Jämför</translation>
    </message>
    <message>
        <source>&amp;Application</source>
        <translation>A&amp;pplikation</translation>
    </message>
    <message>
        <source>Each pattern must be a valid name with exactly one *.</source>
        <translation>Varje mönster måste vara ett giltigt namn med exakt en *.</translation>
    </message>
    <message>
        <source>The two patterns must differ.</source>
        <translation>De två mönstren måste vara olika.</translation>
    </message>
    <message>
        <source>&amp;Pairs of applications in this cluster</source>
        <translation>Applikationspa&amp;r i det här klustret</translation>
    </message>
    <message>
        <source>Pattern for the left side</source>
        <translation>Mönster för vänster sida</translation>
    </message>
    <message>
        <source>Pattern for the right side</source>
        <translation>Mönster för höger sida</translation>
    </message>
    <message>
        <source>The * stands for the part of the name that both applications of a pair share.</source>
        <translation>* står för den del av namnet som är gemensam för båda applikationerna i ett par.</translation>
    </message>
</context>
<context>
    <name>nesoi::Comparisons</name>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 kunde inte läsas</translation>
    </message>
</context>
<context>
    <name>nesoi::ConfigEditor</name>
    <message>
        <source>The stored file does not match these values, which are what programs receive. To change them, first choose a format below. Doing so replaces the file.</source>
        <translation>Den sparade filen stämmer inte med de här värdena, som programmen får. Välj först ett format nedan för att ändra dem. Då ersätts filen.</translation>
    </message>
    <message>
        <source>The configuration cannot be shown. Fix the error on the “Document” tab first.</source>
        <translation>Konfigurationen kan inte visas. Rätta först texten på fliken ”Dokument”.</translation>
    </message>
    <message>
        <source>Format</source>
        <extracomment>Of a configuration, such as YAML.</extracomment>
        <translation>Format</translation>
    </message>
    <message>
        <source>With “JSON”, only the values are stored. All other formats store the text as a file, with its comments.</source>
        <translation>Med ”JSON” sparas bara värdena. Alla andra format sparar texten som en fil, med kommentarer.</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>The configuration has an error. To fix it, show the file for all instances.</source>
        <translation>Konfigurationen har ett fel. Visa filen för alla instanser för att rätta det.</translation>
    </message>
</context>
<context>
    <name>nesoi::Connection</name>
    <message>
        <source>“%1” is not an address. Addresses look like 10.0.0.1:6553, node1:6553 or [::1]:6553.</source>
        <extracomment>%1 is the text that the user entered.</extracomment>
        <translation>”%1” är ingen adress. Adresser ser ut som 10.0.0.1:6553, node1:6553 eller [::1]:6553.</translation>
    </message>
    <message>
        <source>The port in “%1” must be from 1 to 65535.</source>
        <translation>Porten i ”%1” måste vara mellan 1 och 65535.</translation>
    </message>
    <message>
        <source>Enter the address of at least one node.</source>
        <translation>Ange minst en nods adress.</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionBand</name>
    <message>
        <source>Read-only: the console changes nothing here</source>
        <translation>Skrivskyddad: konsolen ändrar inget här</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionChip</name>
    <message>
        <source>Not connected</source>
        <translation>Inte ansluten</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Ansluter…</translation>
    </message>
    <message>
        <source>Connected</source>
        <translation>Ansluten</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>Frånkopplad</translation>
    </message>
    <message>
        <source>Last node: %1</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Senaste nod: %1</translation>
    </message>
    <message>
        <source>Node: %1</source>
        <translation>Nod: %1</translation>
    </message>
    <message>
        <source>Click to choose another connection.</source>
        <translation>Klicka för att välja en annan anslutning.</translation>
    </message>
    <message>
        <source>Sign-in needed</source>
        <translation>Inloggning krävs</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionControl</name>
    <message>
        <source>Now connected to %1, because %2 no longer responds.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>Nu ansluten till %1, eftersom %2 inte längre svarar.</translation>
    </message>
    <message>
        <source>Now connected to %1 instead of %2.</source>
        <extracomment>Both are addresses of nodes. The console has moved from the second to the first by itself.</extracomment>
        <translation>Nu ansluten till %1 i stället för %2.</translation>
    </message>
    <message>
        <source>This node&apos;s data may be out of date, and your changes will reach the other nodes only later.</source>
        <translation>Nodens data kan vara inaktuella, och dina ändringar når de andra noderna först senare.</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more.</source>
        <translation>Klustret godtar inte längre din token.</translation>
    </message>
    <message>
        <source>Sign in to see its data.</source>
        <translation>Logga in för att se dess data.</translation>
    </message>
    <message>
        <source>The node accepts only HTTPS.</source>
        <translation>Noden godtar bara HTTPS.</translation>
    </message>
    <message>
        <source>Its disk refuses writes, or it is catching up with the other nodes.</source>
        <translation>Det går inte att skriva till nodens disk, eller så håller noden på att komma ikapp de andra noderna.</translation>
    </message>
    <message>
        <source>%1 could not be imported</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>%1 kunde inte importeras</translation>
    </message>
    <message>
        <source>Cannot check whether the context file is for this cluster</source>
        <translation>Det går inte att kontrollera om kontextfilen gäller det här klustret</translation>
    </message>
    <message>
        <source>Your token has expired.</source>
        <translation>Din token har gått ut.</translation>
    </message>
</context>
<context>
    <name>nesoi::ConnectionDialog</name>
    <message>
        <source>New connection</source>
        <extracomment>Entry in the list of connections that has no name and no address yet.</extracomment>
        <translation>Ny anslutning</translation>
    </message>
    <message>
        <source>Last used: %1</source>
        <translation>Senast använd: %1</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Anslutningar</translation>
    </message>
    <message>
        <source>Saved connections</source>
        <translation>Sparade anslutningar</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <extracomment>Button: adds a connection.</extracomment>
        <translation>&amp;Lägg till</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <extracomment>Button: removes a connection from the list.</extracomment>
        <translation>A&amp;vlägsna</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <extracomment>Name of a connection.</extracomment>
        <translation>&amp;Namn</translation>
    </message>
    <message>
        <source>Such as “Production”; may be empty</source>
        <translation>Till exempel ”Produktion”; får vara tomt</translation>
    </message>
    <message>
        <source>A&amp;ddresses of nodes</source>
        <translation>A&amp;dresser till noder</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Spara</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>&amp;Anslut</translation>
    </message>
    <message>
        <source>C&amp;olour of the window</source>
        <extracomment>The colour that marks a connection.</extracomment>
        <translation>Fönstrets &amp;färg</translation>
    </message>
    <message>
        <source>None</source>
        <extracomment>No colour.</extracomment>
        <translation>Ingen</translation>
    </message>
    <message>
        <source>Red</source>
        <translation>Röd</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>Orange</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>Grön</translation>
    </message>
    <message>
        <source>Blue</source>
        <translation>Blå</translation>
    </message>
    <message>
        <source>Connect in New &amp;Window</source>
        <extracomment>Button: connects to a cluster in a new window.</extracomment>
        <translation>Anslut i n&amp;ytt fönster</translation>
    </message>
    <message>
        <source>Read-on&amp;ly: the console changes nothing in this cluster</source>
        <translation>Sk&amp;rivskyddad: konsolen ändrar inget i det här klustret</translation>
    </message>
    <message>
        <source>Also deletes the saved token of the connection.</source>
        <translation>Tar även bort anslutningens sparade token.</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>Logga in &amp;på klustret…</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>Logga &amp;ut</translation>
    </message>
    <message>
        <source>One is enough: the console saves the addresses of the other nodes, and uses them while this one is down.</source>
        <translation>En räcker: konsolen sparar de andra nodernas adresser och använder dem när den här noden är nere.</translation>
    </message>
</context>
<context>
    <name>nesoi::Connector</name>
    <message>
        <source>Unknown Certificate</source>
        <translation>Okänt certifikat</translation>
    </message>
    <message>
        <source>This computer does not trust the certificate of the node.</source>
        <translation>Den här datorn litar inte på nodens certifikat.</translation>
    </message>
    <message>
        <source>%1

Accept the certificate only if it has the same SHA-256 fingerprint on the node:
%2

To see the fingerprint, run this command on the node:
openssl x509 -noout -fingerprint -sha256 -in FILE</source>
        <extracomment>%1: the reason. %2: 32 numbers. The command stays as it is.</extracomment>
        <translation>%1

Godkänn certifikatet bara om dess SHA-256-fingeravtryck är detsamma på noden:
%2

Där visas det av detta kommando:
openssl x509 -noout -fingerprint -sha256 -in FILE</translation>
    </message>
    <message>
        <source>Accept Certificate</source>
        <translation>Godkänn certifikatet</translation>
    </message>
    <message>
        <source>The provider has sent no refresh token, so you must sign in again when the ID token expires.</source>
        <translation>Leverantören skickade ingen förnyelsetoken, så du måste logga in igen när ID-token går ut.</translation>
    </message>
</context>
<context>
    <name>nesoi::Console</name>
    <message>
        <source>Search for “%1” in contents</source>
        <extracomment>Entry of the command palette: searches the contents of all resources for the text that was typed.</extracomment>
        <translation>Sök efter ”%1” i innehåll</translation>
    </message>
    <message>
        <source>Unsent changes will be lost if the console exits</source>
        <translation>Ändringar som inte har skickats går förlorade om konsolen avslutas</translation>
    </message>
    <message>
        <source>Unsent changes from an earlier session were restored</source>
        <translation>Oskickade ändringar från en tidigare session har återställts</translation>
    </message>
    <message>
        <source>Show</source>
        <extracomment>Button: opens the first resource that has unsent changes.</extracomment>
        <translation>Visa</translation>
    </message>
    <message numerus="yes">
        <source>Reading the cluster&apos;s data: %Ln resource(s) so far…</source>
        <extracomment>The total number of resources is not known.</extracomment>
        <translation>
            <numerusform>Läser det som finns i klustret: %Ln resurs hittills…</numerusform>
            <numerusform>Läser det som finns i klustret: %Ln resurser hittills…</numerusform>
        </translation>
    </message>
    <message>
        <source>Go to %1</source>
        <translation>Gå till %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ContextImport</name>
    <message>
        <source>Import a Context File</source>
        <translation>Importera en kontextfil</translation>
    </message>
    <message>
        <source>The file is too large to be a context file.</source>
        <translation>Filen är för stor för att vara en kontextfil.</translation>
    </message>
    <message>
        <source>This is not a valid context file: %1. Choose the admin.context from nesoid --init, or ask your administrator for a new file.</source>
        <extracomment>%1 is an English phrase, such as &quot;it is empty&quot;. The command and the file name stay as they are.</extracomment>
        <translation>Det här är ingen giltig kontextfil: %1. Välj admin.context från nesoid --init eller be administratören om en ny fil.</translation>
    </message>
    <message>
        <source>The certificate in the file is damaged. Ask your administrator for a new file.</source>
        <translation>Certifikatet i filen är skadat. Be administratören om en ny fil.</translation>
    </message>
    <message>
        <source>The token in the file is damaged. Ask your administrator for a new file.</source>
        <translation>Filens token är skadad. Be administratören om en ny fil.</translation>
    </message>
    <message numerus="yes">
        <source>The file names %Ln node(s):</source>
        <extracomment>The addresses follow.</extracomment>
        <translation>
            <numerusform>Filen anger %Ln nod:</numerusform>
            <numerusform>Filen anger %Ln noder:</numerusform>
        </translation>
    </message>
    <message>
        <source>This replaces the token and the CA of the connection “%1”.</source>
        <translation>Detta ersätter token och CA för anslutningen ”%1”.</translation>
    </message>
    <message>
        <source>All users of this computer can read the token in this file. Delete the file after the import.</source>
        <translation>Alla användare på den här datorn kan läsa token i filen. Ta bort filen efter importen.</translation>
    </message>
    <message>
        <source>The file has no token, so you may have to sign in.</source>
        <translation>Filen saknar token, så du kan behöva logga in.</translation>
    </message>
    <message>
        <source>Import and Connect</source>
        <translation>Importera och anslut</translation>
    </message>
    <message>
        <source>Name of the connection, such as Production</source>
        <translation>Anslutningens namn, till exempel Produktion</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyLinkAction</name>
    <message>
        <source>The link was copied: %1</source>
        <translation>Länken kopierades: %1</translation>
    </message>
    <message>
        <source>Copy Link</source>
        <extracomment>Copies the address of what the console shows, for a web browser.</extracomment>
        <translation>Kopiera länk</translation>
    </message>
</context>
<context>
    <name>nesoi::CopyPlan</name>
    <message>
        <source>Tick the keys that you want to copy. All others stay as they are.</source>
        <translation>Markera de nycklar du vill kopiera. Övriga ändras inte.</translation>
    </message>
</context>
<context>
    <name>nesoi::CreateDialog</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>”%1” finns redan. Välj ett annat namn.</translation>
    </message>
    <message>
        <source>It was not created. %1</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>Det gick inte att skapa. %1</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Innehåll</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Avbryt</translation>
    </message>
    <message>
        <source>C&amp;reate</source>
        <extracomment>Button: creates the resource on the node.</extracomment>
        <translation>S&amp;kapa</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>Vill du förkasta det du har angett?</translation>
    </message>
    <message>
        <source>&amp;Open File…</source>
        <translation>Öppna &amp;fil…</translation>
    </message>
    <message>
        <source>It is not known whether it was created. %1 It is safe to try again.</source>
        <extracomment>%1: a sentence with the reason.</extracomment>
        <translation>Det är okänt om det gick att skapa. %1 Det är säkert att försöka igen.</translation>
    </message>
</context>
<context>
    <name>nesoi::CredentialStore</name>
    <message>
        <source>No keyring is available, so the token was saved as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>Ingen nyckelring är tillgänglig, så din token sparades i klartext i %1.</translation>
    </message>
    <message>
        <source>The token was not saved: no keyring is available, and %1 can’t be written.</source>
        <translation>Din token sparades inte: ingen nyckelring är tillgänglig, och det går inte att skriva till %1.</translation>
    </message>
    <message>
        <source>The token could not be deleted from %1. Delete it there.</source>
        <translation>Din token kunde inte tas bort från %1. Ta bort den där.</translation>
    </message>
    <message>
        <source>The keyring did not delete the token. Delete the entry “%1” there.</source>
        <translation>Nyckelringen tog inte bort din token. Ta bort posten ”%1” där.</translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveriesPane</name>
    <message>
        <source>The test was received</source>
        <extracomment>Result of testing a web-hook.</extracomment>
        <translation>Testet togs emot</translation>
    </message>
    <message>
        <source>Status %1 after %2.</source>
        <extracomment>Response to a web-hook. %1 is an HTTP status, such as 200, %2 a duration, such as &quot;3 ms&quot;.</extracomment>
        <translation>Status %1 efter %2.</translation>
    </message>
    <message>
        <source>The test was not received: %1</source>
        <extracomment>Result of testing a web-hook. %1: &quot;refused&quot;, &quot;timeout&quot;, …</extracomment>
        <translation>Testet togs inte emot: %1</translation>
    </message>
    <message>
        <source>It took %1.</source>
        <extracomment>Duration of a delivery. %1: such as &quot;3 ms&quot;.</extracomment>
        <translation>Det tog %1.</translation>
    </message>
    <message>
        <source>Response: “%1”</source>
        <extracomment>%1: the beginning of the response to a web-hook.</extracomment>
        <translation>Svaret: ”%1”</translation>
    </message>
    <message>
        <source>The test may not have been sent</source>
        <translation>Testet kanske inte skickades</translation>
    </message>
    <message>
        <source>Sending…</source>
        <extracomment>Button while a test is being sent to a web-hook.</extracomment>
        <translation>Skickar…</translation>
    </message>
    <message>
        <source>Send a &amp;Test</source>
        <extracomment>Sends a test notification to a web-hook, to see whether the receiver accepts it.</extracomment>
        <translation>Ski&amp;cka test</translation>
    </message>
    <message>
        <source>The last deliveries could not be read. %1</source>
        <translation>De senaste leveranserna kunde inte läsas. %1</translation>
    </message>
    <message>
        <source>Reading the last deliveries…</source>
        <translation>Läser de senaste leveranserna…</translation>
    </message>
    <message>
        <source>Nothing was sent recently. Send a test to see whether the receiver responds.</source>
        <translation>Inget har skickats på sistone. Skicka ett test för att se om mottagaren svarar.</translation>
    </message>
    <message>
        <source>There is no response to show.</source>
        <extracomment>The response to a web-hook has no content.</extracomment>
        <translation>Det finns inget svar att visa.</translation>
    </message>
    <message>
        <source>Sends a notification with the event “test” now (%1)</source>
        <translation>Skickar ett meddelande med händelsen ”test” nu (%1)</translation>
    </message>
    <message>
        <source>Last deliveries</source>
        <translation>Senaste leveranser</translation>
    </message>
    <message>
        <source>The receiver&apos;s response</source>
        <translation>Mottagarens svar</translation>
    </message>
    <message>
        <source>The node&apos;s response is not a list of deliveries.</source>
        <translation>Nodens svar är ingen lista över leveranser.</translation>
    </message>
    <message>
        <source>The node&apos;s response does not describe a delivery.</source>
        <translation>Nodens svar är ingen leverans.</translation>
    </message>
    <message numerus="yes">
        <source>Nodes keep only the last %Ln attempt(s).</source>
        <translation>
            <numerusform>Noderna sparar bara %Ln försök, det senaste.</numerusform>
            <numerusform>Noderna sparar bara de %Ln senaste försöken.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DeliveryFields</name>
    <message>
        <source>Roll out step by step</source>
        <translation>Rulla ut stegvis</translation>
    </message>
    <message>
        <source>Allow an untested change</source>
        <translation>Tillåt en otestad ändring</translation>
    </message>
    <message>
        <source>Emergency: bypass the policy</source>
        <translation>Nödfall: kringgå policyn</translation>
    </message>
    <message>
        <source>Canary instances get the change first. If an instance fails, the cluster rolls the change back.</source>
        <translation>Canary-instanserna får ändringen först. Om en instans misslyckas rullar klustret tillbaka ändringen.</translation>
    </message>
    <message>
        <source>Stores the change if no instance can try it. Approvals are still required.</source>
        <translation>Sparar ändringen om ingen instans kan testa den. Godkännanden krävs fortfarande.</translation>
    </message>
    <message>
        <source>Only for administrators, and for those that the policy names.</source>
        <translation>Bara för administratörer och dem som policyn anger.</translation>
    </message>
    <message>
        <source>Urgent rollout</source>
        <translation>Brådskande utrullning</translation>
    </message>
    <message>
        <source>Needs no approval, but keeps the canary and the rollback.</source>
        <translation>Kräver inget godkännande men behåller canary och tillbakarullning.</translation>
    </message>
    <message>
        <source>Shows or hides the options of the rollout.</source>
        <translation>Visar eller döljer utrullningens alternativ.</translation>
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
        <translation>ändring</translation>
    </message>
    <message>
        <source>Sent</source>
        <extracomment>Title of a column: when a notification was sent to a web-hook.</extracomment>
        <translation>Skickat</translation>
    </message>
    <message>
        <source>Outcome</source>
        <extracomment>Title of a column: whether a notification was received, and if not, why.</extracomment>
        <translation>Resultat</translation>
    </message>
    <message>
        <source>Status</source>
        <extracomment>Title of a column: the HTTP status code of the receiver&apos;s response, such as 200.</extracomment>
        <translation>Status</translation>
    </message>
    <message>
        <source>Duration</source>
        <extracomment>Title of a column: how long a delivery took.</extracomment>
        <translation>Varaktighet</translation>
    </message>
    <message>
        <source>Cause</source>
        <extracomment>Title of a column: why a web-hook was notified: &quot;change&quot; or &quot;test&quot;.</extracomment>
        <translation>Orsak</translation>
    </message>
    <message>
        <source>received</source>
        <extracomment>Outcome of a delivery to a web-hook.</extracomment>
        <translation>togs emot</translation>
    </message>
    <message>
        <source>refused</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver responded, but with an error status.</extracomment>
        <translation>avvisades</translation>
    </message>
    <message>
        <source>timeout</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver did not respond in time.</extracomment>
        <translation>tidsgränsen överskreds</translation>
    </message>
    <message>
        <source>unreachable</source>
        <extracomment>Outcome of a delivery to a web-hook: the receiver could not be reached.</extracomment>
        <translation>kan inte nås</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <extracomment>Outcome of a delivery to a web-hook: the TLS handshake failed, or the certificate is not trusted.</extracomment>
        <translation>TLS misslyckades</translation>
    </message>
    <message>
        <source>forbidden</source>
        <extracomment>Outcome of a delivery to a web-hook: the settings of the nodes do not allow this address.</extracomment>
        <translation>tilläts inte</translation>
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
        <translation>Mottagaren svarade med status %1.</translation>
    </message>
    <message>
        <source>The receiver did not respond within %1.</source>
        <extracomment>%1: a duration, such as &quot;10.0 s&quot;.</extracomment>
        <translation>Mottagaren svarade inte inom %1.</translation>
    </message>
</context>
<context>
    <name>nesoi::Dialog</name>
    <message>
        <source>Cancel</source>
        <translation>Avbryt</translation>
    </message>
</context>
<context>
    <name>nesoi::DiffView</name>
    <message>
        <source>&amp;Next Change</source>
        <translation>&amp;Nästa ändring</translation>
    </message>
    <message>
        <source>&amp;Previous Change</source>
        <translation>&amp;Föregående ändring</translation>
    </message>
    <message>
        <source>&amp;Side by Side</source>
        <extracomment>Shows the texts before and after a change next to each other, instead of one below the other.</extracomment>
        <translation>&amp;Sida vid sida</translation>
    </message>
    <message>
        <source>Before</source>
        <extracomment>Title of the text before a change.</extracomment>
        <translation>Före</translation>
    </message>
    <message>
        <source>After</source>
        <extracomment>Title of the text after a change.</extracomment>
        <translation>Efter</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Ändringar</translation>
    </message>
    <message>
        <source>Nothing has changed.</source>
        <translation>Inget har ändrats.</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) added</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>%n rad tillagd</numerusform>
            <numerusform>%n rader tillagda</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) removed</source>
        <comment>Of a text that was changed</comment>
        <translation>
            <numerusform>%n rad borttagen</numerusform>
            <numerusform>%n rader borttagna</numerusform>
        </translation>
    </message>
    <message>
        <source>No changes</source>
        <translation>Inga ändringar</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <extracomment>&quot;3 lines added, 1 line removed&quot;</extracomment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <extracomment>The selected change in a text: &quot;Change 2 of 5&quot;.</extracomment>
        <translation>Ändring %1 av %2</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Visa hemligheter</translation>
    </message>
    <message>
        <source>All lines</source>
        <extracomment>Shows the unchanged lines of a text, too.</extracomment>
        <translation>Alla rader</translation>
    </message>
    <message numerus="yes">
        <source>%Ln unchanged line(s)</source>
        <translation>
            <numerusform>%Ln oförändrad rad</numerusform>
            <numerusform>%Ln oförändrade rader</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentEditor</name>
    <message>
        <source>Form</source>
        <extracomment>Tab: shows a resource as a form. The other tab shows its JSON text.</extracomment>
        <translation>Formulär</translation>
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
        <translation>Visa hemligheter</translation>
    </message>
</context>
<context>
    <name>nesoi::DocumentsPage</name>
    <message>
        <source>De&amp;lete…</source>
        <translation>&amp;Ta bort…</translation>
    </message>
</context>
<context>
    <name>nesoi::EditMenu</name>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Ångra</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Gör om</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>Klipp &amp;ut</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopiera</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>Klistra &amp;in</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>Markera &amp;allt</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Redigera</translation>
    </message>
</context>
<context>
    <name>nesoi::EditSession</name>
    <message>
        <source>%1 was not saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 sparades inte</translation>
    </message>
    <message>
        <source>Show it</source>
        <extracomment>Button: shows the resource that could not be saved.</extracomment>
        <translation>Visa</translation>
    </message>
    <message>
        <source>What was changed elsewhere in %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Vad som har ändrats på annat håll i %1</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Stäng</translation>
    </message>
    <message>
        <source>When you started editing</source>
        <extracomment>Title of the version that the user began to edit.</extracomment>
        <translation>När du började</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Title of the version that is stored on the server.</extracomment>
        <translation>Nu</translation>
    </message>
    <message>
        <source>It is not known whether %1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Det är okänt om %1 sparades</translation>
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
        <translation>%1, redigerad</translation>
    </message>
</context>
<context>
    <name>nesoi::EditorHints</name>
    <message>
        <source>Your text is kept. When you save, you can merge the two versions.</source>
        <translation>Din text finns kvar. När du sparar visas båda för att sammanfogas.</translation>
    </message>
    <message>
        <source>This resource was changed elsewhere while you were editing it</source>
        <translation>Resursen ändrades på annat håll medan du redigerade den</translation>
    </message>
    <message>
        <source>Changed by %1.</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>Ändrad av %1.</translation>
    </message>
    <message>
        <source>Show what changed</source>
        <extracomment>Button: shows the difference between two texts.</extracomment>
        <translation>Visa vad som ändrats</translation>
    </message>
    <message>
        <source>Merge…</source>
        <extracomment>Button: merges two texts.</extracomment>
        <translation>Sammanfoga…</translation>
    </message>
    <message>
        <source>Take theirs</source>
        <extracomment>Button: replaces the user&apos;s own text with the one of another user.</extracomment>
        <translation>Ta deras</translation>
    </message>
    <message>
        <source>This application has no schema yet</source>
        <translation>Den här applikationen har inget schema ännu</translation>
    </message>
    <message>
        <source>This schema is a proposal, based on the current configuration. After you save it, nodes refuse configurations that violate it.</source>
        <translation>Det här är ett förslag utifrån den nuvarande konfigurationen. När du har sparat schemat avvisar noderna konfigurationer som bryter mot det.</translation>
    </message>
    <message>
        <source>This resource was deleted elsewhere</source>
        <translation>Resursen togs bort på annat håll</translation>
    </message>
    <message>
        <source>Create again…</source>
        <translation>Skapa igen…</translation>
    </message>
    <message>
        <source>You can read this resource, but not change it</source>
        <translation>Du kan läsa resursen, men inte ändra den</translation>
    </message>
    <message>
        <source>This connection is read-only. To change that, open File → Connections.</source>
        <translation>Den här anslutningen är skrivskyddad. Öppna Arkiv → Anslutningar för att ändra det.</translation>
    </message>
    <message>
        <source>Your token “%1” has no write permission on %2. Ask an administrator to grant it.</source>
        <extracomment>%1: name of a token, %2: path of a resource.</extracomment>
        <translation>Din token ”%1” saknar skrivbehörighet för %2. Be en administratör om den.</translation>
    </message>
    <message>
        <source>This resource could not be read</source>
        <translation>Resursen kunde inte läsas</translation>
    </message>
    <message>
        <source>It is not known whether your changes were saved</source>
        <translation>Det är okänt om dina ändringar sparades</translation>
    </message>
    <message>
        <source>Your changes were not saved</source>
        <translation>Dina ändringar sparades inte</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Försök igen</translation>
    </message>
    <message>
        <source>You can create it again with the text that you see here.</source>
        <translation>Du kan skapa den igen med texten som visas här.</translation>
    </message>
    <message>
        <source>This resource does not exist yet. Save it to create it.</source>
        <translation>Den här resursen finns inte än. Spara den för att skapa den.</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportDocument</name>
    <message>
        <source>This is not a Nesoi export file.</source>
        <translation>Det här är ingen fil som Nesoi har exporterat.</translation>
    </message>
    <message>
        <source>The file has format version %1, which this console does not support.</source>
        <translation>Filen har formatversion %1, som den här konsolen inte känner till.</translation>
    </message>
</context>
<context>
    <name>nesoi::ExportJob</name>
    <message>
        <source>The connection has changed.</source>
        <translation>Anslutningen har ändrats.</translation>
    </message>
</context>
<context>
    <name>nesoi::FileExchange</name>
    <message>
        <source>Export</source>
        <translation>Exportera</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <extracomment>Kind of file.</extracomment>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importera</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <extracomment>Kinds of files.</extracomment>
        <translation>Alla filer (*)</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>Exporterar…</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>Progress</comment>
        <extracomment>Progress: how many of how many resources.</extracomment>
        <translation>%1 av %2</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Avbryt</translation>
    </message>
    <message>
        <source>Nothing was exported</source>
        <translation>Inget exporterades</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 kunde inte skrivas</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) were exported</source>
        <translation>
            <numerusform>%Ln resurs exporterades</numerusform>
            <numerusform>%Ln resurser exporterades</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>%1 kunde inte läsas</translation>
    </message>
    <message>
        <source>The file is too large to be a Nesoi export.</source>
        <translation>Filen är för stor för att vara en export från Nesoi.</translation>
    </message>
    <message>
        <source>Import %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>Importera %1</translation>
    </message>
    <message>
        <source>%1 omits resources that were deleted during the export, or that your token does not have permission to read: %2</source>
        <extracomment>%1: name of a file. %2: a list of paths.</extracomment>
        <translation>I %1 saknas det som togs bort under tiden eller som din token inte får läsa: %2</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>Läser %1…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) imported from %1</source>
        <extracomment>%1: name of a file.</extracomment>
        <translation>
            <numerusform>%Ln resurs importerades från %1</numerusform>
            <numerusform>%Ln resurser importerades från %1</numerusform>
        </translation>
    </message>
    <message>
        <source>This is a context file. Choose “Import a Context File” in the File menu.</source>
        <translation>Det här är en kontextfil. Välj ”Importera en kontextfil” i menyn Arkiv.</translation>
    </message>
    <message>
        <source>This is a folder. Store it with “nesoi put /app/NAME/config FOLDER”. You can then edit its files here.</source>
        <translation>Det här är en mapp. Spara den med ”nesoi put /app/NAMN/config MAPP”. Sedan kan du redigera dess filer här.</translation>
    </message>
</context>
<context>
    <name>nesoi::FindBar</name>
    <message>
        <source>Find</source>
        <translation>Sök</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>Text att söka efter</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>Skilj på &amp;versaler</translation>
    </message>
    <message>
        <source>Previous match (Shift+F3)</source>
        <extracomment>Tooltip of a button that goes to the previous match of a search.</extracomment>
        <translation>Föregående träff (Skift+F3)</translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation>Föregående träff</translation>
    </message>
    <message>
        <source>Next match (F3)</source>
        <extracomment>Tooltip of a button that goes to the next match of a search.</extracomment>
        <translation>Nästa träff (F3)</translation>
    </message>
    <message>
        <source>Next match</source>
        <translation>Nästa träff</translation>
    </message>
    <message>
        <source>Close (Esc)</source>
        <translation>Stäng (Esc)</translation>
    </message>
    <message>
        <source>Close the search</source>
        <translation>Stäng sökningen</translation>
    </message>
    <message>
        <source>Not found</source>
        <translation>Hittades inte</translation>
    </message>
    <message>
        <source>More than %1</source>
        <extracomment>%1 is a large number of matches of a search. There are more.</extracomment>
        <translation>Fler än %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <extracomment>Which match of a search is selected: &quot;3 of 12&quot;.</extracomment>
        <translation>%1 av %2</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Ersätt med</translation>
    </message>
    <message>
        <source>Replace</source>
        <extracomment>Button: replaces the selected match of a search.</extracomment>
        <translation>Ersätt</translation>
    </message>
    <message>
        <source>Replace All</source>
        <translation>Ersätt alla</translation>
    </message>
    <message numerus="yes">
        <source>%Ln replaced</source>
        <extracomment>How many matches of a search were replaced.</extracomment>
        <translation>
            <numerusform>%Ln ersatt</numerusform>
            <numerusform>%Ln ersatta</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::FirstSteps</name>
    <message>
        <source>Store a configuration</source>
        <translation>Spara en konfiguration</translation>
    </message>
    <message>
        <source>Drop a configuration file on this window, or choose one.</source>
        <translation>Släpp en konfigurationsfil på det här fönstret, eller välj en.</translation>
    </message>
    <message>
        <source>Choose a File…</source>
        <translation>Välj en fil…</translation>
    </message>
    <message>
        <source>Register a service</source>
        <translation>Registrera en tjänst</translation>
    </message>
    <message>
        <source>Add its first host here, or let your program register itself.</source>
        <translation>Lägg till dess första värd här, eller låt ditt program registrera sig självt.</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>Ny tjänst…</translation>
    </message>
    <message>
        <source>Import existing data</source>
        <translation>Importera befintliga data</translation>
    </message>
    <message>
        <source>Bring in an export of another Nesoi cluster.</source>
        <translation>Läs in en export från ett annat Nesoi-kluster.</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importera…</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>Kommandot kopierades.</translation>
    </message>
    <message>
        <source>Copy the Command</source>
        <translation>Kopiera kommandot</translation>
    </message>
</context>
<context>
    <name>nesoi::FolderEditor</name>
    <message>
        <source>Files</source>
        <translation>Filer</translation>
    </message>
    <message>
        <source>Add File…</source>
        <translation>Lägg till fil…</translation>
    </message>
    <message>
        <source>Rename File…</source>
        <translation>Byt namn på fil…</translation>
    </message>
    <message>
        <source>Remove File</source>
        <translation>Ta bort fil</translation>
    </message>
    <message>
        <source>%1 •</source>
        <translation>%1 •</translation>
    </message>
    <message>
        <source>%1, edited</source>
        <translation>%1, redigerad</translation>
    </message>
    <message>
        <source>New File</source>
        <translation>Ny fil</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>Byt namn på %1</translation>
    </message>
    <message>
        <source>The path in the folder, such as sites/shop.conf</source>
        <translation>Sökvägen i mappen, till exempel sites/shop.conf</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>OK</translation>
    </message>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <translation>”%1” finns redan. Välj ett annat namn.</translation>
    </message>
</context>
<context>
    <name>nesoi::HandOverDialog</name>
    <message>
        <source>Hand over the vote of %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Lämna över rösten från %1?</translation>
    </message>
    <message>
        <source>New voter</source>
        <translation>Ny röstande nod</translation>
    </message>
    <message>
        <source>The other voters keep their votes. Checking that they are running takes a few seconds.</source>
        <translation>De andra röstande behåller sina röster. Det tar några sekunder att kontrollera att de körs.</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote</source>
        <translation>&amp;Lämna över rösten</translation>
    </message>
    <message>
        <source>All running nodes have a vote already. Add a node first.</source>
        <translation>Alla noder som körs har redan en röst. Lägg först till en nod.</translation>
    </message>
    <message>
        <source>The voters have changed meanwhile. Close this dialog, and check them.</source>
        <translation>De röstande har ändrats under tiden. Stäng dialogrutan och kontrollera dem.</translation>
    </message>
    <message>
        <source>Nothing was changed, because %1 is silent. Check that it is running.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Inget ändrades, eftersom %1 är tyst. Kontrollera att noden körs.</translation>
    </message>
    <message>
        <source>The handover has begun. It is complete once no outgoing voter is listed.</source>
        <translation>Överlämningen har börjat. Den är klar när ingen avgående röstande visas.</translation>
    </message>
</context>
<context>
    <name>nesoi::HitModel</name>
    <message>
        <source>Names, tokens and the values that come from a file are not replaced here.</source>
        <translation>Namn, token och värden som kommer från en fil ersätts inte här.</translation>
    </message>
</context>
<context>
    <name>nesoi::HookForm</name>
    <message>
        <source>Address of the receiver</source>
        <translation>Mottagarens adress</translation>
    </message>
    <message>
        <source>Nesoi sends a request to this URL after each change.</source>
        <translation>Nesoi skickar en begäran till den här webbadressen efter varje ändring.</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>Hemlighet</translation>
    </message>
    <message>
        <source>The receiver uses the secret to verify that a notification comes from Nesoi. Copy a new secret before you save: it will not be shown again.</source>
        <translation>Med den kontrollerar mottagaren att ett meddelande kommer från Nesoi. Kopiera en ny hemlighet innan du sparar: den visas inte igen.</translation>
    </message>
    <message>
        <source>Also notify on heartbeats</source>
        <extracomment>Check box of a web-hook. Heartbeats are repeated registrations of a host that change nothing.</extracomment>
        <translation>Meddela även om hjärtslag</translation>
    </message>
    <message>
        <source>Hosts that send heartbeats cause a notification every few seconds.</source>
        <translation>Värdar som skickar hjärtslag ger ett meddelande med några sekunders mellanrum.</translation>
    </message>
    <message>
        <source>A program</source>
        <extracomment>The receiver of a web-hook is a program, and not a chat service such as Slack.</extracomment>
        <translation>Ett program</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Mottagare</translation>
    </message>
    <message>
        <source>A chat service gets human-readable messages. Its address is a secret, so only the beginning is shown after you save.</source>
        <translation>En chatt får meddelanden för människor. Dess adress är en hemlighet, så bara början visas igen.</translation>
    </message>
    <message>
        <source>End each message with a link to the web page</source>
        <extracomment>Check box of a web-hook for a chat.</extracomment>
        <translation>Avsluta varje meddelande med en länk till webbsidan</translation>
    </message>
    <message>
        <source>The nodes need the option --public-url for this.</source>
        <translation>För detta behöver noderna flaggan --public-url.</translation>
    </message>
</context>
<context>
    <name>nesoi::HookList</name>
    <message>
        <source>Web-hooks</source>
        <translation>Webbhookar</translation>
    </message>
    <message>
        <source>Filter by watched resource, name or endpoint</source>
        <translation>Filtrera på det som bevakas, namn eller slutpunkt</translation>
    </message>
    <message>
        <source>New Web-hook…</source>
        <translation>Ny webbhook…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s)</source>
        <translation>
            <numerusform>%Ln webbhook</numerusform>
            <numerusform>%Ln webbhookar</numerusform>
        </translation>
    </message>
    <message>
        <source>No web-hooks yet</source>
        <translation>Inga webbhookar ännu</translation>
    </message>
    <message>
        <source>A web-hook watches an application or a service. Whenever that changes, Nesoi sends a request to a URL that you choose.</source>
        <translation>En webbhook bevakar en applikation eller en tjänst: vid varje ändring skickar Nesoi en begäran till en URL som du väljer.</translation>
    </message>
    <message>
        <source>The filter searches watched resources, names and endpoints. A web-hook must contain all the words.</source>
        <translation>Det som bevakas, namn och slutpunkter genomsöks; varje webbhook måste innehålla alla orden.</translation>
    </message>
    <message>
        <source>Reading web-hooks…</source>
        <translation>Läser webbhookar…</translation>
    </message>
    <message>
        <source>Web-hooks appear as soon as a node can be reached.</source>
        <translation>Webbhookar visas så snart en nod svarar.</translation>
    </message>
    <message>
        <source>No web-hook watches %1</source>
        <translation>Ingen webbhook bevakar %1</translation>
    </message>
    <message>
        <source>Create one, and Nesoi sends a request to a URL of your choice after every change.</source>
        <translation>Skapa en, så skickar Nesoi en begäran till en URL som du väljer vid varje ändring.</translation>
    </message>
    <message>
        <source>All</source>
        <extracomment>Filter: all web-hooks.</extracomment>
        <translation>Alla</translation>
    </message>
    <message>
        <source>Show the web-hooks of all applications and services</source>
        <translation>Visa webbhookar för alla applikationer och tjänster</translation>
    </message>
    <message>
        <source>Only for %1</source>
        <extracomment>Filter: only web-hooks that watch %1 (&quot;/app/shop&quot;).</extracomment>
        <translation>Bara för %1</translation>
    </message>
    <message>
        <source>Failing</source>
        <extracomment>Filter: web-hooks whose last deliveries have failed. %1: their number.</extracomment>
        <translation>Misslyckas</translation>
    </message>
    <message>
        <source>Failing (%1)</source>
        <translation>Misslyckas (%1)</translation>
    </message>
    <message>
        <source>No web-hook is failing</source>
        <translation>Ingen webbhook misslyckas</translation>
    </message>
    <message>
        <source>All receivers accept their notifications.</source>
        <translation>Alla mottagare tar emot sina meddelanden.</translation>
    </message>
    <message>
        <source>No web-hook is known to be failing</source>
        <translation>Det är inte känt att någon webbhook misslyckas</translation>
    </message>
</context>
<context>
    <name>nesoi::HookModel</name>
    <message>
        <source>idle</source>
        <extracomment>State of a web-hook: no notification was sent to it yet.</extracomment>
        <translation>vilar</translation>
    </message>
    <message>
        <source>healthy</source>
        <extracomment>State of a web-hook: the last notification was received.</extracomment>
        <translation>frisk</translation>
    </message>
    <message>
        <source>retrying</source>
        <extracomment>State of a web-hook: the last delivery failed and will be repeated.</extracomment>
        <translation>försöker igen</translation>
    </message>
    <message>
        <source>failing</source>
        <extracomment>State of a web-hook: deliveries failed for too long, and have stopped.</extracomment>
        <translation>misslyckas</translation>
    </message>
    <message>
        <source>Last response: %1.</source>
        <extracomment>Result of the last delivery to a web-hook: %1 is an HTTP status code, such as 503, or a word such as &quot;timeout&quot;.</extracomment>
        <translation>Senaste svar: %1.</translation>
    </message>
    <message>
        <source>Next attempt: %1.</source>
        <extracomment>When a delivery to a web-hook will be repeated: %1 is a date and time.</extracomment>
        <translation>Nästa försök: %1.</translation>
    </message>
    <message>
        <source>Watches</source>
        <extracomment>Title of a column: the resource that a web-hook watches, &quot;/app/shop&quot;.</extracomment>
        <translation>Bevakar</translation>
    </message>
    <message>
        <source>Web-hook</source>
        <extracomment>Title of a column: the name of a web-hook.</extracomment>
        <translation>Webbhook</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <extracomment>Title of a column: the URL to which a web-hook&apos;s notifications are sent.</extracomment>
        <translation>Slutpunkt</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: the delivery state of a web-hook, such as &quot;healthy&quot; or &quot;retrying&quot;.</extracomment>
        <translation>Tillstånd</translation>
    </message>
    <message>
        <source>Failures</source>
        <extracomment>Title of a column: how many deliveries in a row have failed.</extracomment>
        <translation>Misslyckanden</translation>
    </message>
    <message>
        <source>Last delivery</source>
        <extracomment>Title of a column: when the last notification was sent to a web-hook.</extracomment>
        <translation>Senaste leverans</translation>
    </message>
    <message>
        <source>last failed</source>
        <extracomment>State of a web-hook: the last attempt, a test, failed, and no other notification is pending.</extracomment>
        <translation>misslyckades senast</translation>
    </message>
</context>
<context>
    <name>nesoi::HooksPage</name>
    <message>
        <source>Web-hooks</source>
        <translation>Webbhookar</translation>
    </message>
    <message>
        <source>&amp;New Web-hook…</source>
        <translation>&amp;Ny webbhook…</translation>
    </message>
    <message>
        <source>Show &amp;Watched Resource</source>
        <translation>Visa beva&amp;kad resurs</translation>
    </message>
    <message>
        <source>No web-hook selected</source>
        <translation>Ingen webbhook vald</translation>
    </message>
    <message>
        <source>Choose one in the list to edit it and to see its recent deliveries.</source>
        <translation>Välj en i listan för att visa och redigera den, och se vad som nyligen skickats till den.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) selected</source>
        <translation>
            <numerusform>%Ln webbhook vald</numerusform>
            <numerusform>%Ln webbhookar valda</numerusform>
        </translation>
    </message>
    <message>
        <source>Deliveries</source>
        <extracomment>Tab: the notifications that were sent to a web-hook.</extracomment>
        <translation>Leveranser</translation>
    </message>
</context>
<context>
    <name>nesoi::HostForm</name>
    <message>
        <source>Name of the address</source>
        <translation>Adressens namn</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adress</translation>
    </message>
    <message>
        <source>Add Address</source>
        <translation>Lägg till adress</translation>
    </message>
    <message>
        <source>Remove this address</source>
        <translation>Ta bort denna adress</translation>
    </message>
    <message>
        <source>Addresses</source>
        <extracomment>Heading of a list: where other programs reach a host.</extracomment>
        <translation>Adresser</translation>
    </message>
    <message>
        <source>Other programs find the host here. Each address has a name.</source>
        <translation>Här hittar andra program värden. Varje adress har ett namn.</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>sekunder</translation>
    </message>
    <message>
        <source>minutes</source>
        <translation>minuter</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>timmar</translation>
    </message>
    <message>
        <source>days</source>
        <translation>dagar</translation>
    </message>
    <message>
        <source>Expire after no heartbeat for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>Går ut utan hjärtslag i</translation>
    </message>
    <message>
        <source>The host must register again within this time. Otherwise, it counts as expired.</source>
        <translation>Värden måste registrera sig igen inom den här tiden. Annars räknas den som utgången.</translation>
    </message>
    <message>
        <source>Delete after being expired for</source>
        <extracomment>Followed by a number and a unit, such as &quot;30 seconds&quot;.</extracomment>
        <translation>Tas bort efter att ha varit utgången i</translation>
    </message>
    <message>
        <source>Without this, an expired host stays in the list.</source>
        <translation>Utan detta blir en utgången värd kvar i listan.</translation>
    </message>
    <message>
        <source>Is the master of the service</source>
        <extracomment>Check box: one host of a service can be its master.</extracomment>
        <translation>Är tjänstens master</translation>
    </message>
    <message>
        <source>Clients that need exactly one host of the service use this one.</source>
        <translation>Klienter som behöver exakt en av tjänstens värdar använder den här.</translation>
    </message>
    <message>
        <source>second</source>
        <extracomment>Units of time after the number 1.</extracomment>
        <translation>sekund</translation>
    </message>
    <message>
        <source>minute</source>
        <translation>minut</translation>
    </message>
    <message>
        <source>hour</source>
        <translation>timme</translation>
    </message>
    <message>
        <source>day</source>
        <translation>dag</translation>
    </message>
</context>
<context>
    <name>nesoi::HostList</name>
    <message>
        <source>Hosts of %1</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>Värdar för %1</translation>
    </message>
    <message>
        <source>New Host…</source>
        <translation>Ny värd…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln värd</numerusform>
            <numerusform>%Ln värdar</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has no hosts any more</source>
        <translation>%1 har inga värdar längre</translation>
    </message>
    <message>
        <source>%1 has no hosts</source>
        <translation>%1 har inga värdar</translation>
    </message>
    <message>
        <source>Reading hosts…</source>
        <translation>Läser värdar…</translation>
    </message>
    <message>
        <source>Hosts appear as soon as a node can be reached.</source>
        <translation>Värdar visas så snart en nod svarar.</translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>Utgångna värdar</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired host(s)</source>
        <translation>
            <numerusform>%Ln utgången värd</numerusform>
            <numerusform>%Ln utgångna värdar</numerusform>
        </translation>
    </message>
    <message>
        <source>No host has expired</source>
        <translation>Ingen värd har gått ut</translation>
    </message>
    <message>
        <source>No host has missed its heartbeats.</source>
        <translation>Alla värdar skickar sina hjärtslag.</translation>
    </message>
    <message>
        <source>Filter by name, label or endpoint</source>
        <translation>Filtrera på namn, etikett eller slutpunkt</translation>
    </message>
    <message>
        <source>The filter searches names, labels and endpoints. A host must contain all the words.</source>
        <translation>Namn, etiketter och slutpunkter genomsöks; varje värd måste innehålla alla orden.</translation>
    </message>
    <message>
        <source>Filter by service, name, label or endpoint</source>
        <translation>Filtrera på tjänst, namn, etikett eller slutpunkt</translation>
    </message>
    <message>
        <source>The filter searches services, names, labels and endpoints. A host must contain all the words.</source>
        <translation>Tjänster, namn, etiketter och slutpunkter genomsöks; varje värd måste innehålla alla orden.</translation>
    </message>
    <message>
        <source>A host appears as soon as a healthy instance registers, or you create one.</source>
        <translation>En värd visas när en frisk instans registrerar sig eller när du skapar en.</translation>
    </message>
</context>
<context>
    <name>nesoi::HostModel</name>
    <message>
        <source>alive</source>
        <extracomment>State of a host: its last heartbeat is within its lifetime (TTL), or it has no lifetime.</extracomment>
        <translation>lever</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>utgången</translation>
    </message>
    <message>
        <source>master</source>
        <extracomment>Of a host: it is the master of its service.</extracomment>
        <translation>master</translation>
    </message>
    <message>
        <source>outdated</source>
        <extracomment>Of a host: it says that it is the master, but another host has said so more recently.</extracomment>
        <translation>inaktuell</translation>
    </message>
    <message>
        <source>This host claims to be the master, but another host made that claim later. Clients use the other host.</source>
        <translation>Den säger sig vara master, men en annan värd sade det senare: klienter litar på den.</translation>
    </message>
    <message>
        <source>Host</source>
        <extracomment>Title of a column: the name of a host of a service.</extracomment>
        <translation>Värd</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a host is alive or expired.</extracomment>
        <translation>Tillstånd</translation>
    </message>
    <message>
        <source>Endpoints</source>
        <extracomment>Title of a column: the URLs of a host.</extracomment>
        <translation>Slutpunkter</translation>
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
        <translation>Uppdaterad</translation>
    </message>
    <message>
        <source>Configuration</source>
        <extracomment>Title of a column: which versions of which applications a host uses, such as &quot;shop: 3f9c2ab&quot;.</extracomment>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the service to which a host belongs.</extracomment>
        <translation>Tjänst</translation>
    </message>
    <message>
        <source>It uses the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>Den använder %1 i versionen från %2.</translation>
    </message>
    <message>
        <source>It has refused the version of %1 from %2.</source>
        <extracomment>About a host. %1: name of an application; %2: date and time.</extracomment>
        <translation>Den har avvisat %1 i versionen från %2.</translation>
    </message>
    <message>
        <source>Labels</source>
        <extracomment>Title of a column: the labels of a host, such as &quot;canary&quot;.</extracomment>
        <translation>Etiketter</translation>
    </message>
    <message>
        <source>Its --verify command did not accept the change.</source>
        <translation>Dess --verify-kommando har inte godkänt ändringen.</translation>
    </message>
    <message>
        <source>Its --verify command refused the change with exit code %1.</source>
        <translation>Dess --verify-kommando avvisar ändringen med slutkod %1.</translation>
    </message>
    <message>
        <source>Its program cannot be started with the change.</source>
        <translation>Dess program kan inte startas med ändringen.</translation>
    </message>
    <message>
        <source>Its program exited with code %1 after the change.</source>
        <translation>Dess program har avslutats med slutkod %1 efter ändringen.</translation>
    </message>
    <message>
        <source>Its health check has failed since the change.</source>
        <extracomment>The health check of an instance.</extracomment>
        <translation>Dess hälsokontroll har misslyckats efter ändringen.</translation>
    </message>
    <message>
        <source>It cannot write the new file.</source>
        <translation>Den kan inte skriva den nya filen.</translation>
    </message>
    <message>
        <source>Its template cannot be rendered with the change.</source>
        <translation>Dess mall kan inte fyllas i med ändringen.</translation>
    </message>
    <message>
        <source>Its --reload or --restart command failed with the change.</source>
        <translation>Dess --reload- eller --restart-kommando misslyckades med ändringen.</translation>
    </message>
    <message>
        <source>It expired after the change.</source>
        <translation>Den har gått ut efter ändringen.</translation>
    </message>
    <message>
        <source>It has restarted repeatedly since the change.</source>
        <translation>Den har startat om gång på gång sedan ändringen.</translation>
    </message>
    <message>
        <source>It exited and did not register again in time.</source>
        <translation>Den har avslutats och har inte registrerat sig igen i tid.</translation>
    </message>
    <message>
        <source>It did not become healthy in time after the change.</source>
        <translation>Den blev inte frisk i tid med ändringen.</translation>
    </message>
    <message>
        <source>out of service</source>
        <extracomment>State of a host: a user has hidden it from clients, for example to repair it.</extracomment>
        <translation>ur drift</translation>
    </message>
    <message>
        <source>It cannot get a secret, or cannot write it into the file.</source>
        <translation>Den kan inte hämta en hemlighet, eller inte skriva den i filen.</translation>
    </message>
    <message>
        <source>A metric exceeded its limit: %1</source>
        <extracomment>%1: English text with the name of a metric, its value and its limit.</extracomment>
        <translation>Ett mätvärde överskred sin gräns: %1</translation>
    </message>
    <message>
        <source>A metric had no value: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>Ett mätvärde saknades: %1</translation>
    </message>
    <message>
        <source>The change can no longer be stored: %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>Ändringen kan inte längre sparas: %1</translation>
    </message>
    <message>
        <source>Its patches cannot be applied together.</source>
        <translation>Dess patchar kan inte tillämpas tillsammans.</translation>
    </message>
    <message>
        <source>held by the floor</source>
        <extracomment>State of a host: it has expired, but clients still get it, because its service has too few live hosts.</extracomment>
        <translation>hålls kvar av miniminivån</translation>
    </message>
    <message>
        <source>A site was lost: %1</source>
        <extracomment>A site is a data centre, for example. %1: English text that names it.</extracomment>
        <translation>En plats blev onåbar: %1</translation>
    </message>
    <message>
        <source>%1 (refused %2)</source>
        <extracomment>About a host. %1: such as &quot;shop: 3f9c2ab&quot;; %2: the name of a later version.</extracomment>
        <translation>%1 (avvisade %2)</translation>
    </message>
</context>
<context>
    <name>nesoi::HttpClient</name>
    <message>
        <source>Nothing is listening at %1.</source>
        <translation>Inget svarar på %1.</translation>
    </message>
    <message>
        <source>Cannot resolve the host name in %1.</source>
        <translation>Värdnamnet i %1 kan inte slås upp.</translation>
    </message>
    <message>
        <source>%1 cannot be reached.</source>
        <translation>%1 kan inte nås.</translation>
    </message>
    <message>
        <source>%1 did not respond in time.</source>
        <translation>%1 svarade inte i tid.</translation>
    </message>
    <message>
        <source>The connection to %1 was lost before it responded.</source>
        <translation>Anslutningen till %1 bröts innan svaret kom.</translation>
    </message>
    <message>
        <source>The response from %1 is too large.</source>
        <translation>Svaret från %1 är för stort.</translation>
    </message>
    <message>
        <source>%1 has no certificate that this computer trusts.</source>
        <translation>%1 har inget certifikat som den här datorn litar på.</translation>
    </message>
    <message>
        <source>The response from %1 (status %2) is not from a Nesoi node. Check the address, and any proxy in front of the node.</source>
        <extracomment>%1 is an address. %2 is an HTTP status code, such as 302.</extracomment>
        <translation>Svaret från %1 (status %2) kommer inte från en Nesoi-nod. Kontrollera adressen och en eventuell proxy framför noden.</translation>
    </message>
</context>
<context>
    <name>nesoi::ImportPlan</name>
    <message>
        <source>Skipped, because they are not applications, schemas, hosts or web-hooks: %1</source>
        <extracomment>%1: a list of paths.</extracomment>
        <translation>Utelämnade, eftersom de inte är applikationer, scheman, värdar eller webbhookar: %1</translation>
    </message>
    <message>
        <source>The file is incomplete: its field “gaps” lists what is missing.</source>
        <translation>Filen är ofullständig: fältet ”gaps” listar det som saknas.</translation>
    </message>
    <message>
        <source>“config” does not match the file, so programs will not get the file. In an export, edit the file&apos;s “text” and remove “config”.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>”config” stämmer inte med filen, så programmen får inte filen. I en export: redigera dess ”text” och ta bort ”config”.</translation>
    </message>
</context>
<context>
    <name>nesoi::InstanceModel</name>
    <message>
        <source>Instance</source>
        <translation>Instans</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the version of a configuration that an instance runs.</extracomment>
        <translation>Version</translation>
    </message>
    <message>
        <source>Patches</source>
        <extracomment>Title of a column: the entries of the field “for” that apply to an instance.</extracomment>
        <translation>Patchar</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Tillstånd</translation>
    </message>
    <message>
        <source>Site</source>
        <extracomment>Title of a column: a data centre, for example.</extracomment>
        <translation>Plats</translation>
    </message>
    <message>
        <source>Since %1</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Sedan %1</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why an instance has its state or its version.</extracomment>
        <translation>Anledning</translation>
    </message>
    <message>
        <source>waiting</source>
        <extracomment>State of an instance: it has no configuration yet.</extracomment>
        <translation>väntar</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>startar</translation>
    </message>
    <message>
        <source>serving</source>
        <extracomment>State of an instance: it is healthy, and gets requests.</extracomment>
        <translation>i drift</translation>
    </message>
    <message>
        <source>unhealthy</source>
        <translation>felande</translation>
    </message>
    <message>
        <source>restarting</source>
        <translation>startar om</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>kraschad</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>stoppad</translation>
    </message>
    <message>
        <source>silent</source>
        <extracomment>State of an instance: its heartbeats have stopped.</extracomment>
        <translation>tyst</translation>
    </message>
    <message>
        <source>token refused</source>
        <translation>token avvisad</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>okänt</translation>
    </message>
    <message>
        <source>stored (%1)</source>
        <extracomment>These are about the version of a configuration that an instance runs. %1: its name, such as 3f9c2ab.</extracomment>
        <translation>sparad (%1)</translation>
    </message>
    <message>
        <source>unconfirmed (%1)</source>
        <translation>obekräftad (%1)</translation>
    </message>
    <message>
        <source>trying (%1)</source>
        <translation>testar (%1)</translation>
    </message>
    <message>
        <source>old (%1)</source>
        <translation>gammal (%1)</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>The version of an instance that has no configuration.</extracomment>
        <translation>ingen</translation>
    </message>
    <message>
        <source>Its file is current, but its program was not restarted or signalled.</source>
        <translation>Dess fil är aktuell, men dess program har varken startats om eller fått någon signal.</translation>
    </message>
    <message>
        <source>Its token may not read the application.</source>
        <translation>Dess token får inte läsa applikationen.</translation>
    </message>
    <message>
        <source>It is still reading the application.</source>
        <extracomment>These say why an instance has no configuration.</extracomment>
        <translation>Den läser fortfarande applikationen.</translation>
    </message>
    <message>
        <source>The application does not exist.</source>
        <translation>Applikationen finns inte.</translation>
    </message>
    <message>
        <source>It cannot get a secret.</source>
        <translation>Den kan inte hämta en hemlighet.</translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesLine</name>
    <message numerus="yes">
        <source>%1, %Ln refused</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln avvisade den</numerusform>
            <numerusform>%1, %Ln avvisade den</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln in a rollout</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln i en utrullning</numerusform>
            <numerusform>%1, %Ln i en utrullning</numerusform>
        </translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>Ingen instans är i drift</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>Okänt hälsoläge och okänd version i drift</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>%L1 av %Ln instans frisk</numerusform>
            <numerusform>%L1 av %Ln instanser friska</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1, såvitt känt</translation>
    </message>
    <message>
        <source>Stored version on %L1 of %L2</source>
        <extracomment>%1 and %2: numbers of instances.</extracomment>
        <translation>Sparad version på %L1 av %L2</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln unconfirmed</source>
        <extracomment>%1: such as &quot;Stored version on 2 of 3&quot;.</extracomment>
        <translation>
            <numerusform>%1, %Ln obekräftad</numerusform>
            <numerusform>%1, %Ln obekräftade</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::InstancesTab</name>
    <message>
        <source>Instances</source>
        <extracomment>Title of a tab: the running copies of an application&apos;s program.</extracomment>
        <translation>Instanser</translation>
    </message>
    <message>
        <source>Restore Working Version…</source>
        <translation>Återställ fungerande version…</translation>
    </message>
    <message>
        <source>Taking turns: %L1 done, %L2 trying, %L3 waiting</source>
        <extracomment>Instances get a change one after the other. %1, %2 and %3: their numbers.</extracomment>
        <translation>I tur och ordning: %L1 färdiga, %L2 testar, %L3 väntar</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>Noden är för gammal för att lista instanser. Uppgradera den till version 0.5.0 eller senare.</translation>
    </message>
    <message>
        <source>No instance is registered. Start one with: %1</source>
        <extracomment>%1: a command.</extracomment>
        <translation>Ingen instans är registrerad. Starta en med: %1</translation>
    </message>
    <message>
        <source>Hurry…</source>
        <extracomment>Button: gives a change to all instances at once, instead of one after the other.</extracomment>
        <translation>Påskynda…</translation>
    </message>
    <message>
        <source>See the Overview for more.</source>
        <extracomment>After the worst problem of an application. “Overview” is a page.</extracomment>
        <translation>Mer finns i Översikt.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln site(s) without a live instance: %1.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>
            <numerusform>%Ln plats har ingen levande instans: %1.</numerusform>
            <numerusform>%Ln platser har ingen levande instans: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Hide Difference</source>
        <extracomment>Button: shows or hides how two versions of a configuration differ.</extracomment>
        <translation>Dölj skillnad</translation>
    </message>
    <message>
        <source>Show Difference</source>
        <translation>Visa skillnad</translation>
    </message>
    <message>
        <source>This version has failed on its canaries. If it is bad, the whole service will fail.</source>
        <translation>Den här versionen har misslyckats på sina canary-instanser. Om den är felaktig slutar hela tjänsten att fungera.</translation>
    </message>
</context>
<context>
    <name>nesoi::JsonEditor</name>
    <message>
        <source>F&amp;ormat</source>
        <extracomment>Formats the JSON text with line breaks and indentation.</extracomment>
        <translation>F&amp;ormatera</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Ångra</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Gör om</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>Klipp &amp;ut</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopiera</translation>
    </message>
    <message>
        <source>P&amp;aste</source>
        <translation>Klistra &amp;in</translation>
    </message>
    <message>
        <source>F&amp;ind…</source>
        <translation>&amp;Sök…</translation>
    </message>
    <message>
        <source>Find &amp;Next</source>
        <translation>Sök &amp;nästa</translation>
    </message>
    <message>
        <source>Find &amp;Previous</source>
        <translation>Sök &amp;föregående</translation>
    </message>
    <message>
        <source>&amp;Go to Line…</source>
        <translation>Gå till &amp;rad…</translation>
    </message>
    <message>
        <source>Go to &amp;Error</source>
        <extracomment>Goes to the error in the JSON text.</extracomment>
        <translation>Gå till f&amp;el</translation>
    </message>
    <message>
        <source>Zoom In</source>
        <extracomment>Increases the font size.</extracomment>
        <translation>Zooma in</translation>
    </message>
    <message>
        <source>Zoom Out</source>
        <translation>Zooma ut</translation>
    </message>
    <message>
        <source>Normal Size</source>
        <extracomment>Resets the font size.</extracomment>
        <translation>Normal storlek</translation>
    </message>
    <message>
        <source>Errors in the text</source>
        <translation>Fel i texten</translation>
    </message>
    <message>
        <source>Cursor position</source>
        <translation>Markörens plats</translation>
    </message>
    <message>
        <source>JSON text</source>
        <translation>JSON-text</translation>
    </message>
    <message>
        <source>%1:%2 %3</source>
        <extracomment>The position of an error (line and column) and its description: &quot;3:14 This bracket is never closed.&quot;</extracomment>
        <translation>%1:%2 %3</translation>
    </message>
    <message>
        <source>Go to Line</source>
        <translation>Gå till rad</translation>
    </message>
    <message>
        <source>Line, from 1 to %1:</source>
        <translation>Rad, från 1 till %1:</translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <extracomment>The position of the text cursor.</extracomment>
        <translation>Rad %1, kolumn %2</translation>
    </message>
    <message>
        <source>Rep&amp;lace…</source>
        <translation>Ersä&amp;tt…</translation>
    </message>
    <message>
        <source>&amp;Wrap Lines</source>
        <translation>Rad&amp;brytning</translation>
    </message>
    <message numerus="yes">
        <source>%1 (%Ln more error(s))</source>
        <extracomment>%1: the description of one error.</extracomment>
        <translation>
            <numerusform>%1 (%Ln fel till)</numerusform>
            <numerusform>%1 (%Ln fel till)</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (Warnings: %2)</source>
        <extracomment>%1: the description of one warning. %2: the number of all.</extracomment>
        <translation>%1 (varningar: %2)</translation>
    </message>
</context>
<context>
    <name>nesoi::LanguageMenu</name>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Språk</translation>
    </message>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the language of the desktop.</extracomment>
        <translation>&amp;Följ systemet</translation>
    </message>
</context>
<context>
    <name>nesoi::ListPage</name>
    <message>
        <source>This cluster is open to everyone</source>
        <translation>Detta kluster är öppet för alla</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything, without a token. To protect the cluster, start its nodes with a cluster key. Create the key with nesoid --new-cluster-key FILE.</source>
        <translation>Alla som når en nod får läsa och ändra allt utan token. Skydda klustret genom att starta noderna med en klusternyckel: nesoid --new-cluster-key FILE skapar en.</translation>
    </message>
    <message>
        <source>The list cannot be shown</source>
        <translation>Listan kan inte visas</translation>
    </message>
    <message>
        <source>This page needs release 0.3.0. Upgrade the nodes.</source>
        <translation>Den här sidan kräver utgåva 0.3.0. Uppgradera noderna.</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>Ingen åtkomst</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>Läser resurserna…</translation>
    </message>
</context>
<context>
    <name>nesoi::MainWindow</name>
    <message>
        <source>Nesoi Console</source>
        <extracomment>Name of the program, in the title of the window. Do not translate &quot;Nesoi&quot;.</extracomment>
        <translation>Nesoi-konsol</translation>
    </message>
    <message>
        <source>%1 can&apos;t be reached</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 kan inte nås</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>Ansluter till %1…</translation>
    </message>
    <message>
        <source>About Nesoi</source>
        <translation>Om Nesoi</translation>
    </message>
    <message>
        <source>Release %1, with Qt %2</source>
        <extracomment>%1 is this program&apos;s version, %2 that of the Qt library.</extracomment>
        <translation>Version %1, med Qt %2</translation>
    </message>
    <message>
        <source>Shows and edits what a Nesoi cluster holds: applications and their configuration, services and their hosts, web-hooks. Nesoi is Greek for islands.</source>
        <translation>Visar och redigerar det som ett Nesoi-kluster innehåller: applikationer och deras konfiguration, tjänster och deras värdar, webbhookar. Nesoi är grekiska för öar.</translation>
    </message>
    <message>
        <source>Free software under the Apache License 2.0.</source>
        <translation>Fri programvara under Apache-licensen 2.0.</translation>
    </message>
    <message>
        <source>&amp;Sign In…</source>
        <translation>Logga &amp;in…</translation>
    </message>
    <message>
        <source>&amp;Use HTTPS</source>
        <translation>Använd HTT&amp;PS</translation>
    </message>
    <message>
        <source>%1 needs a token</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>%1 kräver en token</translation>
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
        <translation>prioritet %1</translation>
    </message>
    <message numerus="yes">
        <source>started %n time(s)</source>
        <extracomment>How often a cluster member has been started.</extracomment>
        <translation>
            <numerusform>startad %n gång</numerusform>
            <numerusform>startad %n gånger</numerusform>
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
        <translation>Ingen nod vald</translation>
    </message>
    <message>
        <source>Choose one on the map or in the table.</source>
        <translation>Välj en på kartan eller i tabellen.</translation>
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
        <translation>Hur långt dess klocka går före klockan på noden som konsolen talar med.</translation>
    </message>
    <message>
        <source>Address</source>
        <extracomment>Title of a column: the address of a member of the cluster.</extracomment>
        <translation>Adress</translation>
    </message>
    <message>
        <source>Role</source>
        <extracomment>Title of a column: whether a member is the leader or a voter, and whether the console is connected to it.</extracomment>
        <translation>Roll</translation>
    </message>
    <message>
        <source>State</source>
        <extracomment>Title of a column: whether a member is alive.</extracomment>
        <translation>Tillstånd</translation>
    </message>
    <message>
        <source>Clock</source>
        <extracomment>Title of a column: how far a member&apos;s clock is ahead.</extracomment>
        <translation>Klocka</translation>
    </message>
    <message>
        <source>Release</source>
        <extracomment>Title of a column: the version of a member&apos;s software.</extracomment>
        <translation>Version</translation>
    </message>
    <message>
        <source>Lag</source>
        <extracomment>Title of a column: whether a member has all changes.</extracomment>
        <translation>Eftersläpning</translation>
    </message>
    <message>
        <source>A node lags if it has not compared its data with another node for a minute.</source>
        <translation>En nod släpar efter om den inte har jämfört sina data med en annan nod på en minut.</translation>
    </message>
    <message>
        <source>Memory</source>
        <extracomment>Title of a column: how much memory a member uses.</extracomment>
        <translation>Minne</translation>
    </message>
    <message>
        <source>unknown</source>
        <extracomment>Of the memory or the number of resources of a member.</extracomment>
        <translation>okänt</translation>
    </message>
    <message>
        <source>Resources</source>
        <extracomment>Title of a column: how many resources a member stores.</extracomment>
        <translation>Resurser</translation>
    </message>
    <message>
        <source>Applications, schemas, web-hooks, hosts, and the marks of hosts that are out of service.</source>
        <translation>Applikationer, scheman, webbhookar, värdar och markeringarna för värdar som är ur drift.</translation>
    </message>
</context>
<context>
    <name>nesoi::MemberTexts</name>
    <message>
        <source>alive</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>lever</translation>
    </message>
    <message>
        <source>suspect</source>
        <extracomment>State of a member of the cluster: it has sent nothing for longer than usual</extracomment>
        <translation>misstänkt</translation>
    </message>
    <message>
        <source>dead</source>
        <extracomment>State of a member of the cluster</extracomment>
        <translation>död</translation>
    </message>
    <message>
        <source>left</source>
        <extracomment>State of a member of the cluster: it has shut down and left the cluster</extracomment>
        <translation>har lämnat</translation>
    </message>
    <message>
        <source>leader</source>
        <extracomment>Mark of the leader of the cluster</extracomment>
        <translation>ledare</translation>
    </message>
    <message>
        <source>connected here</source>
        <extracomment>Mark of the member to which this program is connected</extracomment>
        <translation>ansluten här</translation>
    </message>
    <message numerus="yes">
        <source>%Ln second(s)</source>
        <translation>
            <numerusform>%Ln sekund</numerusform>
            <numerusform>%Ln sekunder</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln minute(s)</source>
        <translation>
            <numerusform>%Ln minut</numerusform>
            <numerusform>%Ln minuter</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln hour(s)</source>
        <translation>
            <numerusform>%Ln timme</numerusform>
            <numerusform>%Ln timmar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln day(s)</source>
        <translation>
            <numerusform>%Ln dag</numerusform>
            <numerusform>%Ln dagar</numerusform>
        </translation>
    </message>
    <message>
        <source>lags by %1 s</source>
        <extracomment>Of a member of the cluster: it may lack changes since then; %1 is a number of seconds. Must be as short as possible.</extracomment>
        <translation>%1 s efter</translation>
    </message>
    <message>
        <source>lag unknown</source>
        <extracomment>Of a member of the cluster: it is not known whether it has all changes. Must be as short as possible.</extracomment>
        <translation>okänd eftersläpning</translation>
    </message>
    <message>
        <source>up to date</source>
        <extracomment>Of a member of the cluster: it has all changes. Must be as short as possible.</extracomment>
        <translation>aktuell</translation>
    </message>
    <message>
        <source>voter</source>
        <extracomment>Mark of a node that counts towards the majority</extracomment>
        <translation>röstande</translation>
    </message>
    <message>
        <source>outgoing voter</source>
        <extracomment>Mark of a node that counts towards the majority until the change of the voters is complete</extracomment>
        <translation>avgående röstande</translation>
    </message>
    <message>
        <source>The last change of the voters is not complete. Keep the former voters running.</source>
        <translation>Det senaste bytet av röstande noder är inte klart. Låt de tidigare röstande noderna vara igång.</translation>
    </message>
    <message>
        <source>No voters are declared, so all nodes that have not left count towards the majority.</source>
        <translation>Inga röstande noder har angetts, så alla noder som inte har lämnat klustret räknas in i majoriteten.</translation>
    </message>
    <message>
        <source>Live voters: %L1 of %L2. A majority needs %L3.</source>
        <extracomment>%1 to %3 are numbers of nodes.</extracomment>
        <translation>Aktiva röstande noder: %L1 av %L2. En majoritet kräver %L3.</translation>
    </message>
    <message>
        <source>in a minority</source>
        <extracomment>State of a member of the cluster: it reaches no majority of the members</extracomment>
        <translation>i minoritet</translation>
    </message>
    <message>
        <source>running, but cut off</source>
        <extracomment>State of a member of the cluster: it responds to the console, but reaches no majority of the members</extracomment>
        <translation>körs men avskuren</translation>
    </message>
    <message>
        <source>running, but out of reach</source>
        <extracomment>State of a member of the cluster: it responds to the console, but not to the connected node</extracomment>
        <translation>körs men onåbar</translation>
    </message>
</context>
<context>
    <name>nesoi::MembersPage</name>
    <message>
        <source>Copied %1.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>%1 kopierades.</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Noder</translation>
    </message>
    <message>
        <source>Cluster “%1”, as %2 sees it</source>
        <translation>Kluster ”%1”, som %2 ser det</translation>
    </message>
    <message>
        <source>Connect to this &amp;Node</source>
        <extracomment>Connects the console to the selected node of the cluster.</extracomment>
        <translation>Anslut till den här &amp;noden</translation>
    </message>
    <message>
        <source>Copy A&amp;ddress</source>
        <translation>Kopiera a&amp;dress</translation>
    </message>
    <message>
        <source>&amp;Remove from Cluster…</source>
        <translation>&amp;Ta bort från klustret…</translation>
    </message>
    <message>
        <source>Co&amp;mpare With This Node</source>
        <extracomment>Compares the data of the selected node with that of the node to which the console is connected.</extracomment>
        <translation>&amp;Jämför med den här noden</translation>
    </message>
    <message>
        <source>Only an administrator with a writable connection can hand over the vote.</source>
        <translation>Bara en administratör med en skrivbar anslutning kan lämna över rösten.</translation>
    </message>
    <message>
        <source>&amp;Hand Over Vote…</source>
        <translation>&amp;Lämna över rösten…</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeDialog</name>
    <message>
        <source>Merge</source>
        <translation>Sammanfoga</translation>
    </message>
    <message>
        <source>%1 was changed elsewhere</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 ändrades på annat håll</translation>
    </message>
    <message>
        <source>The file of %1 was changed elsewhere</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Filen för %1 ändrades på annat håll</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Visa hemligheter</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>Vill du förkasta det du har angett?</translation>
    </message>
</context>
<context>
    <name>nesoi::MergeView</name>
    <message>
        <source>Take &amp;Mine</source>
        <extracomment>Resolves a conflict between the changes of two users.</extracomment>
        <translation>Ta &amp;min</translation>
    </message>
    <message>
        <source>Take &amp;Theirs</source>
        <translation>Ta &amp;deras</translation>
    </message>
    <message>
        <source>Take &amp;Both</source>
        <translation>Ta &amp;båda</translation>
    </message>
    <message>
        <source>&amp;Next Conflict</source>
        <translation>&amp;Nästa konflikt</translation>
    </message>
    <message>
        <source>&amp;Previous Conflict</source>
        <translation>&amp;Föregående konflikt</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>&amp;Avbryt</translation>
    </message>
    <message>
        <source>Mine: what I wrote</source>
        <extracomment>Title of the text that the user has written.</extracomment>
        <translation>Min: det jag skrev</translation>
    </message>
    <message>
        <source>Base: what both started from</source>
        <extracomment>Title of the text that two users have changed.</extracomment>
        <translation>Bas: det båda började med</translation>
    </message>
    <message>
        <source>Theirs: what is stored now</source>
        <extracomment>Title of the text that another user has written meanwhile.</extracomment>
        <translation>Deras: det som är sparat nu</translation>
    </message>
    <message>
        <source>Result</source>
        <extracomment>Title of the text that combines the changes of two users.</extracomment>
        <translation>Resultat</translation>
    </message>
    <message>
        <source>Conflict %1: take mine, theirs or both, or write the result here.</source>
        <translation>Konflikt %1: ta min, deras eller båda, eller skriv här vad som ska stå.</translation>
    </message>
    <message numerus="yes">
        <source>%n conflict(s) left</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>%n konflikt kvar</numerusform>
            <numerusform>%n konflikter kvar</numerusform>
        </translation>
    </message>
    <message>
        <source>No conflict is left</source>
        <translation>Inga konflikter kvar</translation>
    </message>
    <message numerus="yes">
        <source>%n other change(s) merged automatically</source>
        <comment>Of two people&apos;s changes</comment>
        <translation>
            <numerusform>%n annan ändring sammanfogad automatiskt</numerusform>
            <numerusform>%n andra ändringar sammanfogade automatiskt</numerusform>
        </translation>
    </message>
    <message>
        <source>Conflict %1 of %2</source>
        <extracomment>The selected conflict: &quot;Conflict 2 of 5&quot;.</extracomment>
        <translation>Konflikt %1 av %2</translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <extracomment>Button: ends the merging. The user then reviews the result.</extracomment>
        <translation>F&amp;ortsätt</translation>
    </message>
</context>
<context>
    <name>nesoi::NameField</name>
    <message>
        <source>“%1” already exists. Choose another name.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>”%1” finns redan. Välj ett annat namn.</translation>
    </message>
    <message>
        <source>A name can have at most 128 characters.</source>
        <translation>Ett namn har högst 128 tecken.</translation>
    </message>
    <message>
        <source>“%1” is a reserved name. Choose another one.</source>
        <extracomment>%1: the name that the user entered for a new resource.</extracomment>
        <translation>”%1” är ett reserverat namn. Välj ett annat.</translation>
    </message>
    <message>
        <source>A name can contain only the letters A to Z and a to z, digits, “.”, “_” and “-”, and must not be “.” or “..”.</source>
        <translation>Ett namn består av bokstäverna A till Z och a till z, siffror, ”.”, ”_” och ”-”, och är varken ”.” eller ”..”.</translation>
    </message>
</context>
<context>
    <name>nesoi::OfflineNotice</name>
    <message>
        <source>Retry now</source>
        <extracomment>Button: tries to connect now, without waiting for the next attempt.</extracomment>
        <translation>Försök igen nu</translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n second(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Senast kända tillstånd, %n sekund gammalt. Ansluter igen…</numerusform>
            <numerusform>Senast kända tillstånd, %n sekunder gammalt. Ansluter igen…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n minute(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Senast kända tillstånd, %n minut gammalt. Ansluter igen…</numerusform>
            <numerusform>Senast kända tillstånd, %n minuter gammalt. Ansluter igen…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n hour(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Senast kända tillstånd, %n timme gammalt. Ansluter igen…</numerusform>
            <numerusform>Senast kända tillstånd, %n timmar gammalt. Ansluter igen…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Last known state, %n day(s) old. Reconnecting…</source>
        <translation>
            <numerusform>Senast kända tillstånd, %n dag gammalt. Ansluter igen…</numerusform>
            <numerusform>Senast kända tillstånd, %n dagar gammalt. Ansluter igen…</numerusform>
        </translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>Logga in…</translation>
    </message>
    <message>
        <source>This is the last known state. Sign in to continue. Your unsent changes are kept.</source>
        <translation>Det här är det senast kända tillståndet. Logga in för att fortsätta. Ändringar som du inte har skickat finns kvar.</translation>
    </message>
</context>
<context>
    <name>nesoi::OpenIdLogin</name>
    <message>
        <source>The provider must use HTTPS, but “%1” does not.</source>
        <translation>Leverantören måste använda HTTPS, men ”%1” gör inte det.</translation>
    </message>
    <message>
        <source>Cannot read a PEM certificate from %1.</source>
        <translation>Det går inte att läsa ett PEM-certifikat från %1.</translation>
    </message>
    <message>
        <source>The provider has refused the request: %1</source>
        <translation>Leverantören avvisade begäran: %1</translation>
    </message>
    <message>
        <source>The response (HTTP status %1) is not that of an OpenID provider. Check the issuer.</source>
        <translation>Svaret (HTTP-status %1) kommer inte från en OpenID-leverantör. Kontrollera utfärdaren.</translation>
    </message>
    <message>
        <source>The provider calls itself “%1”. If you trust it, enter that as the issuer.</source>
        <translation>Leverantören kallar sig ”%1”. Ange det som utfärdare om du litar på den.</translation>
    </message>
    <message>
        <source>The provider does not offer the device flow. Ask its administrator to enable it.</source>
        <translation>Leverantören erbjuder inte enhetsflödet. Be dess administratör att aktivera det.</translation>
    </message>
    <message>
        <source>The provider has sent no code, or no page with HTTPS on which to enter it.</source>
        <translation>Leverantören skickade ingen kod, eller ingen HTTPS-sida att ange den på.</translation>
    </message>
    <message>
        <source>The code has expired. Sign in again.</source>
        <translation>Koden har gått ut. Logga in igen.</translation>
    </message>
    <message>
        <source>The provider has sent no ID token. The scopes must include “openid”.</source>
        <translation>Leverantören skickade ingen ID-token. Omfången måste innehålla ”openid”.</translation>
    </message>
    <message>
        <source>The provider does not renew ID tokens.</source>
        <translation>Leverantören förnyar inte ID-token.</translation>
    </message>
</context>
<context>
    <name>nesoi::OverviewPage</name>
    <message>
        <source>Overview</source>
        <extracomment>Title of the page that summarizes the state of the cluster.</extracomment>
        <translation>Översikt</translation>
    </message>
    <message>
        <source>Cluster “%1”, through %2</source>
        <extracomment>%1 is the name of a cluster, %2 the address of the node to which the console is connected.</extracomment>
        <translation>Kluster ”%1”, via %2</translation>
    </message>
    <message>
        <source>Recent changes</source>
        <translation>Senaste ändringar</translation>
    </message>
    <message numerus="yes">
        <source>%Ln application(s)</source>
        <translation>
            <numerusform>%Ln applikation</numerusform>
            <numerusform>%Ln applikationer</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>%Ln tjänst</numerusform>
            <numerusform>%Ln tjänster</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln värd</numerusform>
            <numerusform>%Ln värdar</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster needs a valid token. Sign in.</source>
        <translation>Klustret kräver en giltig token. Logga in.</translation>
    </message>
    <message>
        <source>Cannot reach any node. The console keeps trying.</source>
        <translation>Ingen nod kan nås. Konsolen fortsätter att försöka.</translation>
    </message>
    <message>
        <source>Problems and rollouts</source>
        <translation>Problem och utrullningar</translation>
    </message>
    <message>
        <source>Your token cannot see whether other tokens expire.</source>
        <translation>Din token kan inte se om andra token går ut.</translation>
    </message>
    <message>
        <source>Upgrade all nodes to release 0.4.0 or later.</source>
        <translation>Uppgradera alla noder till version 0.4.0 eller senare.</translation>
    </message>
    <message>
        <source>The warning could not be acknowledged</source>
        <translation>Varningen kunde inte kvitteras</translation>
    </message>
    <message>
        <source>It is not known whether the warning was acknowledged</source>
        <translation>Det är okänt om varningen kvitterades</translation>
    </message>
    <message>
        <source>no site</source>
        <translation>ingen plats</translation>
    </message>
    <message>
        <source>others</source>
        <extracomment>Stands for the remaining sites of an application.</extracomment>
        <translation>övriga</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %Ln instance(s) healthy</source>
        <translation>
            <numerusform>%L1 av %Ln instans frisk</numerusform>
            <numerusform>%L1 av %Ln instanser friska</numerusform>
        </translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Noder</translation>
    </message>
    <message>
        <source>Running applications</source>
        <translation>Applikationer som körs</translation>
    </message>
    <message>
        <source>Health and running version unknown</source>
        <translation>Okänt hälsoläge och okänd version i drift</translation>
    </message>
    <message>
        <source>This node is too old to list instances. Upgrade it to release 0.5.0 or later.</source>
        <translation>Noden är för gammal för att lista instanser. Uppgradera den till version 0.5.0 eller senare.</translation>
    </message>
    <message>
        <source>No application has instances. They appear here when you start them with “nesoi run --srv”.</source>
        <translation>Ingen applikation har instanser. De visas här när du startar dem med ”nesoi run --srv”.</translation>
    </message>
    <message>
        <source>No instance is in service</source>
        <translation>Ingen instans är i drift</translation>
    </message>
    <message>
        <source>%1, as far as known</source>
        <extracomment>%1: such as &quot;2 of 3 instances healthy&quot;.</extracomment>
        <translation>%1, såvitt känt</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchBar</name>
    <message>
        <source>All instances</source>
        <translation>Alla instanser</translation>
    </message>
    <message>
        <source>Show for</source>
        <extracomment>Before a list with &quot;All instances&quot;, labels and instances. It chooses whose configuration file is shown.</extracomment>
        <translation>Visa för</translation>
    </message>
    <message>
        <source>A patch keeps only your values, not your comments, order or layout.</source>
        <translation>En patch behåller bara dina värden, inte kommentarer, ordning eller layout.</translation>
    </message>
    <message>
        <source>This instance gets this file. To edit it, choose a label or all instances.</source>
        <translation>Instansen får den här filen. Välj en etikett eller alla instanser för att redigera den.</translation>
    </message>
    <message>
        <source>Values that you change here become the patch for “%1”.</source>
        <extracomment>%1: a label of instances, or the name of a host.</extracomment>
        <translation>Värden som du ändrar här blir patchen för ”%1”.</translation>
    </message>
    <message>
        <source>Patches override the marked lines.</source>
        <translation>Patchar åsidosätter de markerade raderna.</translation>
    </message>
</context>
<context>
    <name>nesoi::PatchEdit</name>
    <message>
        <source>The file has a syntax error.</source>
        <translation>Filen har ett syntaxfel.</translation>
    </message>
    <message>
        <source>A patch needs a file with keys at its top level.</source>
        <translation>En patch kräver en fil med nycklar på översta nivån.</translation>
    </message>
    <message>
        <source>A patch cannot hold this change of “%1”. It cannot set null, and changes only the first document of a file. Make the change for all instances.</source>
        <extracomment>%1: a key such as &quot;pool.max&quot;. Do not translate &quot;null&quot;.</extracomment>
        <translation>En patch kan inte innehålla den här ändringen av ”%1”. Den kan inte sätta null och ändrar bara det första dokumentet i en fil. Gör ändringen för alla instanser.</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanDialog</name>
    <message>
        <source>Undo…</source>
        <translation>Ångra…</translation>
    </message>
    <message>
        <source>Redo…</source>
        <translation>Gör om…</translation>
    </message>
    <message numerus="yes">
        <source>Redo %Ln change(s)</source>
        <translation>
            <numerusform>Gör om %Ln ändring</numerusform>
            <numerusform>Gör om %Ln ändringar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) redone</source>
        <translation>
            <numerusform>%Ln ändring gjordes om</numerusform>
            <numerusform>%Ln ändringar gjordes om</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) came back and were kept</source>
        <translation>
            <numerusform>%Ln värd kom tillbaka och finns kvar</numerusform>
            <numerusform>%Ln värdar kom tillbaka och finns kvar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed</source>
        <translation>
            <numerusform>%Ln resurs ändrades</numerusform>
            <numerusform>%Ln resurser ändrades</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln other(s) could not be changed.</source>
        <translation>
            <numerusform>%Ln annan kunde inte ändras.</numerusform>
            <numerusform>%Ln andra kunde inte ändras.</numerusform>
        </translation>
    </message>
    <message>
        <source>Resources</source>
        <translation>Resurser</translation>
    </message>
    <message>
        <source>Now</source>
        <extracomment>Titles of two texts: the stored one, and the one after a change is sent.</extracomment>
        <translation>Nu</translation>
    </message>
    <message>
        <source>After sending</source>
        <translation>Efter att ha skickats</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Anledning</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>Anledning, för historiken (valfritt)</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Förlopp</translation>
    </message>
    <message>
        <source>Reading the resources…</source>
        <translation>Läser resurserna…</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Skickar…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) changed. The others are in the list.</source>
        <translation>
            <numerusform>%Ln resurs ändrades. De andra finns i listan.</numerusform>
            <numerusform>%Ln resurser ändrades. De andra finns i listan.</numerusform>
        </translation>
    </message>
    <message>
        <source>The operation failed.</source>
        <translation>Det misslyckades.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) will be changed on %1.</source>
        <extracomment>%1: name of a cluster.</extracomment>
        <translation>
            <numerusform>%Ln resurs kommer att ändras på %1.</numerusform>
            <numerusform>%Ln resurser kommer att ändras på %1.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln cannot be changed: the list says why.</source>
        <translation>
            <numerusform>%Ln kan inte ändras: listan säger varför.</numerusform>
            <numerusform>%Ln kan inte ändras: listan säger varför.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln need(s) no change.</source>
        <translation>
            <numerusform>%Ln behöver inte ändras.</numerusform>
            <numerusform>%Ln behöver inte ändras.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>In %Ln resource(s), changes are left out. Secrets and “for” are sent only if you choose them.</source>
        <translation>
            <numerusform>I %Ln resurs utelämnas ändringar. Hemligheter och ”for” skickas bara om du väljer dem.</numerusform>
            <numerusform>I %Ln resurser utelämnas ändringar. Hemligheter och ”for” skickas bara om du väljer dem.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Send</source>
        <extracomment>Button: sends the displayed changes to the node.</extracomment>
        <translation>S&amp;kicka</translation>
    </message>
    <message>
        <source>&amp;Review Again</source>
        <extracomment>Button: reads the resources again that could not be changed, and shows the differences.</extracomment>
        <translation>&amp;Granska igen</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Stäng</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Avbryt</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <extracomment>Button: stops sending changes. Resources that were not changed yet stay as they are.</extracomment>
        <translation>S&amp;toppa</translation>
    </message>
    <message>
        <source>The node has accepted the change with warnings</source>
        <translation>Noden har godtagit ändringen med varningar</translation>
    </message>
    <message>
        <source>%1 will not be changed on %2.</source>
        <extracomment>Here and in the next texts, %1 is the path of a resource, and %2 the name of a cluster.</extracomment>
        <translation>%1 ändras inte på %2.</translation>
    </message>
    <message>
        <source>%1 will be put back in service on %2.</source>
        <translation>%1 tas i drift igen på %2.</translation>
    </message>
    <message>
        <source>%1 will be taken out of service on %2.</source>
        <translation>%1 tas ur drift på %2.</translation>
    </message>
    <message>
        <source>%1 will be deleted on %2.</source>
        <translation>%1 tas bort på %2.</translation>
    </message>
    <message>
        <source>%1 will be created on %2.</source>
        <translation>%1 skapas på %2.</translation>
    </message>
    <message>
        <source>%1 will be changed on %2.</source>
        <translation>%1 ändras på %2.</translation>
    </message>
    <message>
        <source>The operation on %1 failed.</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Åtgärden för %1 misslyckades.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be deleted.</source>
        <translation>
            <numerusform>%Ln av dem tas bort.</numerusform>
            <numerusform>%Ln av dem tas bort.</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>&amp;Ta bort</translation>
    </message>
    <message>
        <source>&amp;Send and Delete</source>
        <translation>&amp;Skicka och ta bort</translation>
    </message>
    <message>
        <source>%1 will be changed by a rollout on %2.</source>
        <translation>%1 ändras på %2 genom en utrullning.</translation>
    </message>
    <message>
        <source>The change takes effect at once, without a rollout or approvals. The history marks it as an emergency.</source>
        <translation>Ändringen gäller direkt, utan utrullning eller godkännanden. Historiken markerar den som ett nödfall.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln of them will be rolled out.</source>
        <translation>
            <numerusform>%Ln av dem rullas ut.</numerusform>
            <numerusform>%Ln av dem rullas ut.</numerusform>
        </translation>
    </message>
    <message>
        <source>Reason (required)</source>
        <translation>Anledning (obligatorisk)</translation>
    </message>
    <message>
        <source>Start Rollout</source>
        <translation>Starta utrullning</translation>
    </message>
    <message>
        <source>A change of %1 will be proposed on %2.</source>
        <translation>En ändring av %1 föreslås på %2.</translation>
    </message>
    <message>
        <source>Propose</source>
        <extracomment>Button: asks other people to approve a change.</extracomment>
        <translation>Föreslå</translation>
    </message>
    <message>
        <source>The rollout skips the approvals, the metric and the minimum bake time. The history marks it as an emergency.</source>
        <translation>Utrullningen hoppar över godkännanden, mätvärde och kortaste observationstid. Historiken märker den som ett nödläge.</translation>
    </message>
    <message>
        <source>Propose a change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Föreslå en ändring av %1</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanEffects</name>
    <message numerus="yes">
        <source>…and %Ln more</source>
        <extracomment>Ends a list that does not show all entries.</extracomment>
        <translation>
            <numerusform>…och %Ln till</numerusform>
            <numerusform>…och %Ln till</numerusform>
        </translation>
    </message>
    <message>
        <source>Your token does not have permission to read all hosts, so this review may miss instances.</source>
        <translation>Din token får inte läsa alla värdar, så instanser kan saknas i denna granskning.</translation>
    </message>
    <message>
        <source>The hosts are still being read, so this review may miss instances.</source>
        <translation>Värdarna läses fortfarande in, så instanser kan saknas i denna granskning.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) affected: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>%Ln instans i drift påverkas: %1</numerusform>
            <numerusform>%Ln instanser i drift påverkas: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln running instance(s) use an application that will no longer exist: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>
            <numerusform>%Ln instans i drift använder en applikation som inte kommer att finnas kvar: %1</numerusform>
            <numerusform>%Ln instanser i drift använder en applikation som inte kommer att finnas kvar: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>No registered instance is affected. Only instances that run with --srv are registered.</source>
        <translation>Ingen registrerad instans påverkas. Endast instanser som körs med --srv är registrerade.</translation>
    </message>
    <message>
        <source>everything</source>
        <extracomment>In parentheses after the name of a patch: it replaces the whole configuration.</extracomment>
        <translation>allt</translation>
    </message>
    <message>
        <source>Patches for %1: %2</source>
        <extracomment>%1: names of hosts. %2: names of patches in the member “for”, each with the keys that it sets.</extracomment>
        <translation>Patchar för %1: %2</translation>
    </message>
    <message>
        <source>“for” has no effect, because it is not an object.</source>
        <translation>”for” har ingen effekt, eftersom det inte är ett objekt.</translation>
    </message>
    <message>
        <source>The patch “%1” replaces the whole configuration. Only an object can change single keys of an object.</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>Patchen ”%1” ersätter hela konfigurationen. Bara ett objekt kan ändra enskilda nycklar i ett objekt.</translation>
    </message>
    <message>
        <source>The patch “%1” adds a key “config”. Write its keys without “config” around them.</source>
        <extracomment>Do not translate “config”.</extracomment>
        <translation>Patchen ”%1” lägger till en nyckel ”config”. Skriv dess nycklar utan ”config” runt dem.</translation>
    </message>
    <message>
        <source>No running instance has the name or the label “%1”.</source>
        <translation>Ingen instans i drift har namnet eller etiketten ”%1”.</translation>
    </message>
    <message>
        <source>The current secret of the web-hook will be lost. Undo cannot restore it.</source>
        <translation>Webbhookens nuvarande hemlighet går förlorad. Det går inte att ångra.</translation>
    </message>
    <message>
        <source>“nesoi run” writes this host, so its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>”nesoi run” skriver den här värden, så nästa hjärtslag skriver över ändringen.</translation>
    </message>
    <message>
        <source>If “nesoi run” or another program writes this host, its next heartbeat reverts the change.</source>
        <extracomment>Do not translate “nesoi run”.</extracomment>
        <translation>Om ”nesoi run” eller ett annat program skriver den här värden, skrivs ändringen över vid nästa hjärtslag.</translation>
    </message>
    <message>
        <source>This ends the rollout that is running or waiting for this application.</source>
        <translation>Detta avslutar applikationens pågående eller väntande utrullning.</translation>
    </message>
    <message>
        <source>No instance in service gets a different configuration.</source>
        <translation>Ingen instans i drift får en annan konfiguration.</translation>
    </message>
    <message>
        <source>The configuration changes only for: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Konfigurationen ändras bara för: %1</translation>
    </message>
    <message>
        <source>Affected, but not in service: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Påverkas, men är inte i drift: %1</translation>
    </message>
    <message>
        <source>This replaces the proposal that is waiting. Its approvals no longer count.</source>
        <translation>Detta ersätter det väntande förslaget. Dess godkännanden gäller inte längre.</translation>
    </message>
    <message>
        <source>Unhealthy instances get this change once it is stored. They cannot try it in a rollout.</source>
        <translation>Felande instanser får ändringen när den har sparats. De kan inte prova den i en utrullning.</translation>
    </message>
    <message>
        <source>This change builds on a version that instances have refused. Unless it fixes the cause, it will fail too. The tab “Instances” leads back to the version that works.</source>
        <translation>Ändringen bygger på en version som instanser har avvisat. Om den inte åtgärdar orsaken misslyckas den också. Fliken ”Instanser” leder tillbaka till versionen som fungerar.</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanModel</name>
    <message>
        <source>left out</source>
        <extracomment>What a plan does to a resource: nothing, because the user has not chosen it.</extracomment>
        <translation>utelämnas</translation>
    </message>
    <message>
        <source>%L1 of %L2 changes</source>
        <extracomment>How many of the changes of a resource the user has chosen.</extracomment>
        <translation>%L1 av %L2 ändringar</translation>
    </message>
    <message>
        <source>delete</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>ta bort</translation>
    </message>
    <message>
        <source>create</source>
        <extracomment>What a plan does to a resource.</extracomment>
        <translation>skapa</translation>
    </message>
    <message>
        <source>change</source>
        <translation>ändring</translation>
    </message>
    <message>
        <source>put back</source>
        <extracomment>What a plan does to a host: it is in service afterwards, or out of service.</extracomment>
        <translation>i drift</translation>
    </message>
    <message>
        <source>take out</source>
        <translation>ur drift</translation>
    </message>
    <message>
        <source>roll out</source>
        <extracomment>What a plan does to an application.</extracomment>
        <translation>rulla ut</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRollout</name>
    <message>
        <source>The policy “%1” allows this only in an emergency.</source>
        <translation>Policyn ”%1” tillåter detta bara i nödfall.</translation>
    </message>
    <message>
        <source>A rollout changes only the configuration. Leave out the changes to %1, or send them without a rollout.</source>
        <extracomment>%1: names of fields of a JSON document.</extracomment>
        <translation>En utrullning ändrar bara konfigurationen. Utelämna ändringarna av %1 eller skicka dem utan utrullning.</translation>
    </message>
    <message>
        <source>No running instance can try the change. Start one, or allow an untested change.</source>
        <translation>Ingen instans i drift kan testa ändringen. Starta en eller tillåt en otestad ändring.</translation>
    </message>
    <message>
        <source>The policy “%1” requires a rollout.</source>
        <translation>Policyn ”%1” kräver en utrullning.</translation>
    </message>
    <message numerus="yes">
        <source>The policy “%1” requires a rollout, which starts after %Ln approval(s).</source>
        <translation>
            <numerusform>Policyn ”%1” kräver en utrullning, som startar efter %Ln godkännande.</numerusform>
            <numerusform>Policyn ”%1” kräver en utrullning, som startar efter %Ln godkännanden.</numerusform>
        </translation>
    </message>
    <message>
        <source>A rollout distributes a file, so the configuration will be stored as a JSON file.</source>
        <translation>En utrullning distribuerar en fil, så konfigurationen sparas som en JSON-fil.</translation>
    </message>
    <message>
        <source>Rollout started: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>Utrullning startad: %1</translation>
    </message>
    <message>
        <source>Rollout proposed, but not started yet: %1</source>
        <extracomment>%1: paths of applications.</extracomment>
        <translation>Utrullning föreslagen men ännu inte startad: %1</translation>
    </message>
    <message>
        <source>Your token may not bypass the policy “%1”. Ask an administrator.</source>
        <translation>Din token får inte kringgå policyn ”%1”. Fråga en administratör.</translation>
    </message>
    <message>
        <source>Another rollout of this application is running. Wait for its end, or abort it.</source>
        <translation>En annan utrullning av applikationen pågår. Vänta tills den är klar eller avbryt den.</translation>
    </message>
    <message>
        <source>The proposal of another user is waiting. It must be approved or rejected first.</source>
        <translation>En annan användares förslag väntar. Det måste först godkännas eller avslås.</translation>
    </message>
    <message>
        <source>The policy “%1” forbids untested changes. Start an instance that can try the change.</source>
        <translation>Policyn ”%1” förbjuder otestade ändringar. Starta en instans som kan prova ändringen.</translation>
    </message>
    <message>
        <source>A restart budget applies, so the instances will take turns. To give them the change at once, tick “Emergency”.</source>
        <translation>En omstartsbudget gäller, så instanserna turas om. Markera ”Nödfall” för att ge dem ändringen direkt.</translation>
    </message>
</context>
<context>
    <name>nesoi::PlanRun</name>
    <message>
        <source>This connection is read-only.</source>
        <translation>Den här anslutningen är skrivskyddad.</translation>
    </message>
    <message>
        <source>Your token has no write permission on this resource.</source>
        <translation>Din token saknar skrivbehörighet för den här resursen.</translation>
    </message>
    <message>
        <source>Another user has just changed this resource.</source>
        <translation>Någon har just ändrat resursen.</translation>
    </message>
    <message>
        <source>It is not known whether this resource was changed. Review it again.</source>
        <translation>Det är okänt om resursen ändrades: granska den igen.</translation>
    </message>
    <message>
        <source>The web-hook loses its secret, because nodes never show it. Enter it again afterwards.</source>
        <translation>Webbhooken förlorar sin hemlighet, eftersom noderna aldrig visar den. Ange den igen efteråt.</translation>
    </message>
    <message>
        <source>Its earlier content is no longer known.</source>
        <translation>Dess tidigare innehåll är inte längre känt.</translation>
    </message>
    <message>
        <source>Line %L1: %2</source>
        <extracomment>%1: the number of a line. %2: a warning about it.</extracomment>
        <translation>Rad %L1: %2</translation>
    </message>
    <message>
        <source>The response with the secret was lost. Rotate the token to get a new one.</source>
        <translation>Svaret med hemligheten gick förlorat. Rotera token för att få en ny.</translation>
    </message>
    <message>
        <source>The resource has changed since your first attempt, and may already contain your change. Check the difference, so that you do not make the change twice.</source>
        <translation>Resursen har ändrats sedan ditt första försök och kan redan innehålla din ändring. Kontrollera skillnaden, så att du inte gör ändringen två gånger.</translation>
    </message>
</context>
<context>
    <name>nesoi::Planners</name>
    <message>
        <source>The token gets a new secret, which is shown only once.</source>
        <translation>Denna token får en ny hemlighet, som bara visas en gång.</translation>
    </message>
    <message>
        <source>If the web-hook had a secret, it is restored without the secret. Enter the secret again afterwards.</source>
        <translation>Om webbhooken hade en hemlighet återställs den utan hemligheten. Ange den igen efteråt.</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>Resursen har ändrats under tiden.</translation>
    </message>
    <message>
        <source>Its earlier content is not known.</source>
        <translation>Dess tidigare innehåll är okänt.</translation>
    </message>
    <message>
        <source>Delete the application %1?</source>
        <translation>Ta bort applikationen %1?</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln application(s)?</source>
        <translation>
            <numerusform>Ta bort %Ln applikation?</numerusform>
            <numerusform>Ta bort %Ln applikationer?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the host %1 of %2?</source>
        <extracomment>%1: name of a host, %2: name of a service.</extracomment>
        <translation>Ta bort värden %1 för %2?</translation>
    </message>
    <message numerus="yes">
        <source>Delete %Ln host(s)?</source>
        <translation>
            <numerusform>Ta bort %Ln värd?</numerusform>
            <numerusform>Ta bort %Ln värdar?</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the token %1?</source>
        <translation>Ta bort token %1?</translation>
    </message>
    <message>
        <source>Delete the schema of %1?</source>
        <translation>Ta bort schemat för %1?</translation>
    </message>
    <message>
        <source>Remove the web-hook %1?</source>
        <translation>Ta bort webbhooken %1?</translation>
    </message>
    <message numerus="yes">
        <source>Remove %Ln web-hook(s)?</source>
        <translation>
            <numerusform>Ta bort %Ln webbhook?</numerusform>
            <numerusform>Ta bort %Ln webbhookar?</numerusform>
        </translation>
    </message>
    <message>
        <source>The service %1 has no other hosts, so it will disappear as well.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>Tjänsten %1 har inga andra värdar och försvinner därför också.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) have no other hosts, so they will disappear as well.</source>
        <translation>
            <numerusform>%Ln tjänst har inga andra värdar och försvinner därför också.</numerusform>
            <numerusform>%Ln tjänster har inga andra värdar och försvinner därför också.</numerusform>
        </translation>
    </message>
    <message>
        <source>Hosts that come back before they are deleted are kept.</source>
        <translation>Värdar som kommer tillbaka innan de tas bort finns kvar.</translation>
    </message>
    <message>
        <source>Clients no longer find it. If it is still running, it may register itself again.</source>
        <translation>Klienter hittar den inte längre. Om den fortfarande körs kan den registrera sig igen.</translation>
    </message>
    <message>
        <source>Clients no longer find them. Those that are still running may register themselves again.</source>
        <translation>Klienter hittar inte längre de här värdarna. De som fortfarande körs kan registrera sig igen.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln web-hook(s) stay, and are notified of the deletion.</source>
        <translation>
            <numerusform>%Ln webbhook finns kvar och meddelas om borttagningen.</numerusform>
            <numerusform>%Ln webbhookar finns kvar och meddelas om borttagningen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Its users lose access at once. A new token with the same name gets a different secret.</source>
        <translation>Den som använder den förlorar genast åtkomsten. En ny token med detta namn har en annan hemlighet.</translation>
    </message>
    <message>
        <source>Its receiver will no longer be notified.</source>
        <translation>Dess mottagare får inga fler meddelanden.</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>Den har tagits bort.</translation>
    </message>
    <message>
        <source>This web-hook has a secret, which nodes never show. Create the new web-hook yourself, and enter the secret there.</source>
        <translation>Webbhooken har en hemlighet som noderna inte visar: skapa den nya med dess hemlighet.</translation>
    </message>
    <message>
        <source>The resource was changed after it was copied, so both the original and the copy exist.</source>
        <translation>Resursen ändrades efter att den kopierats, så nu finns båda.</translation>
    </message>
    <message>
        <source>%1 already exists.</source>
        <translation>%1 finns redan.</translation>
    </message>
    <message numerus="yes">
        <source>Undo %Ln change(s)</source>
        <translation>
            <numerusform>Ångra %Ln ändring</numerusform>
            <numerusform>Ångra %Ln ändringar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s) undone</source>
        <translation>
            <numerusform>%Ln ändring ångrades</numerusform>
            <numerusform>%Ln ändringar ångrades</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Återställ %1</translation>
    </message>
    <message>
        <source>%1 was restored</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 har återställts</translation>
    </message>
    <message>
        <source>Save %1</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Spara %1</translation>
    </message>
    <message>
        <source>%1 was saved</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 sparades</translation>
    </message>
    <message>
        <source>%1 was deleted</source>
        <extracomment>%1: name of a resource.</extracomment>
        <translation>%1 togs bort</translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s) deleted</source>
        <extracomment>Number of applications, hosts or web-hooks.</extracomment>
        <translation>
            <numerusform>%Ln togs bort</numerusform>
            <numerusform>%Ln togs bort</numerusform>
        </translation>
    </message>
    <message>
        <source>The host has come back, so it is kept.</source>
        <translation>Den har kommit tillbaka och behålls.</translation>
    </message>
    <message>
        <source>Rename %1 to %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>Byt namn på %1 till %2</translation>
    </message>
    <message>
        <source>&amp;Rename</source>
        <extracomment>Button: changes the name of the resource.</extracomment>
        <translation>&amp;Byt namn</translation>
    </message>
    <message>
        <source>Web-hooks, token rules and the history stay with the old name.</source>
        <translation>Webbhookar, tokenregler och historiken ligger kvar på det gamla namnet.</translation>
    </message>
    <message>
        <source>%1 is now called %2</source>
        <extracomment>%1: the old name of a resource, %2: the new one.</extracomment>
        <translation>%1 heter nu %2</translation>
    </message>
    <message numerus="yes">
        <source>Take %Ln host(s) out of service</source>
        <translation>
            <numerusform>Ta %Ln värd ur drift</numerusform>
            <numerusform>Ta %Ln värdar ur drift</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Put %Ln host(s) back in service</source>
        <translation>
            <numerusform>Ta %Ln värd i drift igen</numerusform>
            <numerusform>Ta %Ln värdar i drift igen</numerusform>
        </translation>
    </message>
    <message>
        <source>Clients do not find a host that is out of service, even if it sends heartbeats or restarts.</source>
        <translation>Klienter hittar inte längre en sådan värd, även om den skickar hjärtslag eller startas om.</translation>
    </message>
    <message>
        <source>&amp;Take Out of Service</source>
        <translation>&amp;Ta ur drift</translation>
    </message>
    <message>
        <source>&amp;Put Back in Service</source>
        <translation>&amp;Ta i drift igen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) taken out of service</source>
        <translation>
            <numerusform>%Ln värd togs ur drift</numerusform>
            <numerusform>%Ln värdar togs ur drift</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) put back in service</source>
        <translation>
            <numerusform>%Ln värd togs i drift igen</numerusform>
            <numerusform>%Ln värdar togs i drift igen</numerusform>
        </translation>
    </message>
    <message>
        <source>Delete the policy %1?</source>
        <translation>Ta bort policyn %1?</translation>
    </message>
    <message>
        <source>This also undoes later changes. Clear the boxes of those that should stay.</source>
        <translation>Detta ångrar även senare ändringar. Avmarkera dem som ska vara kvar.</translation>
    </message>
    <message>
        <source>A floor holds this host, so clients still use it.</source>
        <translation>En miniminivå håller kvar värden, så klienter använder den fortfarande.</translation>
    </message>
    <message>
        <source>This returns to the last version that worked, and undoes all later changes.</source>
        <translation>Detta återgår till den senaste versionen som fungerade och ångrar alla senare ändringar.</translation>
    </message>
    <message>
        <source>This change does not fit the stored version. Edit that version instead.</source>
        <translation>Ändringen passar inte den sparade versionen. Redigera den versionen i stället.</translation>
    </message>
    <message>
        <source>A later change has also changed %1. Undo that change first.</source>
        <translation>En senare ändring har också ändrat %1. Ångra den ändringen först.</translation>
    </message>
    <message>
        <source>Apply the change of %1 again</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Tillämpa ändringen av %1 igen</translation>
    </message>
    <message>
        <source>Another change has also changed %1. Use “Merge…” on the page “Changes”.</source>
        <translation>En annan ändring har också ändrat %1. Använd ”Sammanfoga…” på sidan ”Ändringar”.</translation>
    </message>
</context>
<context>
    <name>nesoi::PoliciesPage</name>
    <message>
        <source>Policies</source>
        <translation>Policyer</translation>
    </message>
    <message>
        <source>&amp;New Policy…</source>
        <translation>&amp;Ny policy…</translation>
    </message>
    <message>
        <source>Name</source>
        <extracomment>Titles of columns: the name of a policy, the paths that it covers, and its main rule.</extracomment>
        <translation>Namn</translation>
    </message>
    <message>
        <source>There are no policies yet</source>
        <translation>Det finns inga policyer än</translation>
    </message>
    <message>
        <source>If several policies cover an application or a service, only the most specific one applies.</source>
        <translation>Om flera policyer omfattar en applikation eller tjänst gäller bara den mest specifika.</translation>
    </message>
    <message>
        <source>Covers</source>
        <translation>Omfattar</translation>
    </message>
    <message>
        <source>Requires</source>
        <translation>Kräver</translation>
    </message>
    <message>
        <source>A policy protects applications: each change needs a rollout, and perhaps approvals. For services, it sets a floor and a restart budget.</source>
        <translation>En policy skyddar applikationer: varje ändring kräver en utrullning och eventuellt godkännanden. För tjänster anger den en miniminivå och en omstartsbudget.</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyForm</name>
    <message>
        <source>A number of instances, or a percentage such as 25%.</source>
        <translation>Ett antal instanser eller en andel, till exempel 25%.</translation>
    </message>
    <message>
        <source>Approvals that a change needs</source>
        <translation>Godkännanden som en ändring kräver</translation>
    </message>
    <message>
        <source>Who may approve</source>
        <translation>Vem som får godkänna</translation>
    </message>
    <message>
        <source>Tokens or people, such as “oncall, sso/alice”. By default, each writer of the application may approve.</source>
        <translation>Token eller personer, till exempel ”oncall, sso/alice”. Som standard får alla som kan ändra applikationen godkänna.</translation>
    </message>
    <message>
        <source>Who may write in an emergency, besides administrators</source>
        <translation>Vem som får skriva i nödläge, utöver administratörer</translation>
    </message>
    <message>
        <source>Shortest bake time in seconds</source>
        <translation>Kortaste observationstid i sekunder</translation>
    </message>
    <message>
        <source>Largest first step</source>
        <translation>Största första steg</translation>
    </message>
    <message>
        <source>Limit for unavailable instances</source>
        <translation>Gräns för otillgängliga instanser</translation>
    </message>
    <message>
        <source>Limit for tolerated failures</source>
        <translation>Gräns för tolererade fel</translation>
    </message>
    <message>
        <source>PromQL query of a metric</source>
        <translation>PromQL-fråga för ett mätvärde</translation>
    </message>
    <message>
        <source>Highest good value of the metric</source>
        <translation>Högsta godtagbara mätvärde</translation>
    </message>
    <message>
        <source>Name of the metric</source>
        <translation>Mätvärdets namn</translation>
    </message>
    <message>
        <source>Applications or services</source>
        <translation>Applikationer eller tjänster</translation>
    </message>
    <message>
        <source>A path such as /app/shop, or a prefix such as /app/prod-* or /srv/prod-*. The policy inherits nothing from a wider one.</source>
        <translation>En sökväg som /app/shop eller ett prefix som /app/prod-* eller /srv/prod-*. Policyn ärver inget från en bredare policy.</translation>
    </message>
    <message>
        <source>Floor</source>
        <translation>Miniminivå</translation>
    </message>
    <message>
        <source>A percentage such as 50%. If fewer hosts of a service are alive, discovery keeps listing those that have expired.</source>
        <translation>En procentsats som 50%. Om färre av tjänstens värdar lever listas de utgångna fortfarande.</translation>
    </message>
    <message>
        <source>They may also start urgent rollouts, which need no approval.</source>
        <translation>De får också starta brådskande utrullningar, som inte kräver godkännande.</translation>
    </message>
    <message>
        <source>Revert a version that most instances refuse</source>
        <translation>Återta en version som de flesta instanser avvisar</translation>
    </message>
    <message>
        <source>Forbid changes that no instance can try</source>
        <translation>Förbjud ändringar som ingen instans kan prova</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>Vågor</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>Platsernas etiketter i den ordning de ändras, till exempel ”eu,us” eller ”pilot,shop-*”.</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>Platser efter varje våg</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>Stigande antal eller procentsatser, till exempel ”1,10%,100%”. Som standard är varje plats en våg.</translation>
    </message>
    <message>
        <source>Apply the Production Preset</source>
        <translation>Använd förvalet för produktion</translation>
    </message>
    <message>
        <source>Raises weaker rules. Use it once for your applications, and in a second policy for their services.</source>
        <translation>Skärper svagare regler. Använd det för applikationerna och i en andra policy för deras tjänster.</translation>
    </message>
    <message>
        <source>Restart budget</source>
        <translation>Omstartsbudget</translation>
    </message>
    <message>
        <source>How many instances of a service may restart or reload for a new version at once: a number, or a percentage such as 25%. The others wait for their turn.</source>
        <translation>Hur många instanser av en tjänst som samtidigt får starta om eller läsa om konfigurationen för en ny version: ett antal eller en andel som 25%. De andra väntar på sin tur.</translation>
    </message>
    <message>
        <source>Services that count for rollouts and reverts</source>
        <translation>Tjänster som räknas för utrullningar och återtaganden</translation>
    </message>
    <message>
        <source>Paths or prefixes, such as “/srv/shop, /srv/prod-*”. Other services get a change at its promotion.</source>
        <translation>Sökvägar eller prefix, till exempel ”/srv/shop, /srv/prod-*”. Andra tjänster får en ändring när den släpps till alla.</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyLock</name>
    <message>
        <source>Protected</source>
        <extracomment>Beside the name of an application that a policy covers.</extracomment>
        <translation>Skyddad</translation>
    </message>
</context>
<context>
    <name>nesoi::PolicyTexts</name>
    <message>
        <source>Each change needs a rollout.</source>
        <translation>Varje ändring kräver en utrullning.</translation>
    </message>
    <message numerus="yes">
        <source>Each change needs %Ln approval(s).</source>
        <translation>
            <numerusform>Varje ändring kräver %Ln godkännande.</numerusform>
            <numerusform>Varje ändring kräver %Ln godkännanden.</numerusform>
        </translation>
    </message>
    <message>
        <source>Only %1 may approve.</source>
        <extracomment>%1: names of tokens or people.</extracomment>
        <translation>Bara %1 får godkänna.</translation>
    </message>
    <message>
        <source>The bake time is at least %L1 s.</source>
        <translation>Observationstiden är minst %L1 s.</translation>
    </message>
    <message>
        <source>The first step is limited to %1.</source>
        <extracomment>Here and in the next two texts, %1 is a number of instances or a percentage.</extracomment>
        <translation>Första steget är begränsat till %1.</translation>
    </message>
    <message>
        <source>Unavailable instances are limited to %1.</source>
        <translation>Otillgängliga instanser är begränsade till %1.</translation>
    </message>
    <message>
        <source>Tolerated failures are limited to %1.</source>
        <translation>Tolererade fel är begränsade till %1.</translation>
    </message>
    <message>
        <source>Rollouts have the waves %1.</source>
        <extracomment>%1: labels of sites, such as &quot;eu,us&quot;.</extracomment>
        <translation>Utrullningar har vågorna %1.</translation>
    </message>
    <message>
        <source>The metric “%1” must not exceed %2.</source>
        <translation>Mätvärdet ”%1” får inte överstiga %2.</translation>
    </message>
    <message>
        <source>Untested changes are forbidden.</source>
        <translation>Otestade ändringar är förbjudna.</translation>
    </message>
    <message>
        <source>A version that most instances refuse is reverted.</source>
        <translation>En version som de flesta instanser avvisar återtas.</translation>
    </message>
    <message>
        <source>The floor is %1 percent.</source>
        <extracomment>The floor is the share of a service&apos;s hosts that discovery keeps listing, even if they have expired.</extracomment>
        <translation>Miniminivån är %1 procent.</translation>
    </message>
    <message>
        <source>Only administrators may bypass the policy.</source>
        <translation>Bara administratörer får kringgå policyn.</translation>
    </message>
    <message>
        <source>Only administrators and %1 may bypass the policy.</source>
        <translation>Bara administratörer och %1 får kringgå policyn.</translation>
    </message>
    <message>
        <source>The policy “%1” protects this application.</source>
        <translation>Policyn ”%1” skyddar applikationen.</translation>
    </message>
    <message>
        <source>%1% floor</source>
        <extracomment>Here and in the next two texts: what a policy requires, in very few words.</extracomment>
        <translation>Miniminivå %1 %</translation>
    </message>
    <message numerus="yes">
        <source>%Ln approval(s)</source>
        <translation>
            <numerusform>%Ln godkännande</numerusform>
            <numerusform>%Ln godkännanden</numerusform>
        </translation>
    </message>
    <message>
        <source>Rollouts</source>
        <translation>Utrullningar</translation>
    </message>
    <message>
        <source>The other policies have not been read, so it is not known whether protection is lost.</source>
        <translation>De andra policyerna har inte lästs, så det är okänt om skydd går förlorat.</translation>
    </message>
    <message>
        <source>%1 loses these rules of the policy “%2”: %3</source>
        <extracomment>%1: a path such as /app/prod-*. %3: sentences such as &quot;Each change needs 2 approvals.&quot;</extracomment>
        <translation>%1 förlorar dessa regler i policyn ”%2”: %3</translation>
    </message>
    <message>
        <source>%1 may no longer change %2 in an emergency.</source>
        <extracomment>%1: names of tokens or people. %2: a path such as /app/prod-*.</extracomment>
        <translation>%1 får inte längre ändra %2 i ett nödläge.</translation>
    </message>
    <message>
        <source>The restart budget is %1.</source>
        <extracomment>%1: a number of instances or a percentage.</extracomment>
        <translation>Omstartsbudgeten är %1.</translation>
    </message>
    <message>
        <source>Budget %1</source>
        <extracomment>What a policy requires, in very few words. The restart budget is a number of instances or a percentage.</extracomment>
        <translation>Budget %1</translation>
    </message>
    <message>
        <source>%1% floor, budget %2</source>
        <translation>Miniminivå %1 %, budget %2</translation>
    </message>
    <message>
        <source>Only the instances in %1 count for rollouts and reverts.</source>
        <extracomment>%1: paths of services, such as /srv/prod-*.</extracomment>
        <translation>Bara instanserna i %1 räknas för utrullningar och återtaganden.</translation>
    </message>
</context>
<context>
    <name>nesoi::ProposalReview</name>
    <message>
        <source>Steps: %1 of the instances. Bake time: %2.</source>
        <extracomment>%1: such as &quot;1 → 25% → 100%&quot;; %2: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>Steg: %1 av instanserna. Observationstid: %2.</translation>
    </message>
    <message>
        <source>An instance has %1 to become healthy.</source>
        <extracomment>%1: a duration, such as &quot;60 s&quot;.</extracomment>
        <translation>En instans har %1 på sig att bli frisk.</translation>
    </message>
    <message>
        <source>The sites take these steps in waves: %1.</source>
        <extracomment>%1: names of sites, such as &quot;eu → us&quot;.</extracomment>
        <translation>Platserna tar stegen i vågor: %1.</translation>
    </message>
    <message>
        <source>The waves reach %1 of the sites.</source>
        <extracomment>%1: such as &quot;1 → 10% → 100%&quot;.</extracomment>
        <translation>Vågorna når %1 av platserna.</translation>
    </message>
    <message>
        <source>This metric must not exceed %L1: %2</source>
        <extracomment>%1: a number; %2: a query for Prometheus.</extracomment>
        <translation>Detta mätvärde får inte överstiga %L1: %2</translation>
    </message>
    <message>
        <source>Instances that have refused this version try it again.</source>
        <translation>Instanser som har avvisat versionen provar den igen.</translation>
    </message>
    <message>
        <source>The first step changes all instances with the label %1, instead of one canary.</source>
        <translation>Första steget ändrar alla instanser med etiketten %1 i stället för en canary.</translation>
    </message>
    <message>
        <source>All instances get the change in one step, without a canary.</source>
        <translation>Alla instanser får ändringen i ett steg, utan canary.</translation>
    </message>
    <message>
        <source>The first step changes %1 of the instances, instead of one canary.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>Första steget ändrar %1 av instanserna i stället för en canary.</translation>
    </message>
    <message>
        <source>There is no bake time, so a failure that takes a moment is not rolled back.</source>
        <translation>Observationstid saknas, så ett fördröjt fel rullas inte tillbaka.</translation>
    </message>
    <message>
        <source>Each step is watched for only %1.</source>
        <extracomment>%1: a duration, such as &quot;5 s&quot;.</extracomment>
        <translation>Varje steg observeras bara i %1.</translation>
    </message>
    <message>
        <source>In each service, %1 of the instances may be unavailable at the same time.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>I varje tjänst får %1 av instanserna vara otillgängliga samtidigt.</translation>
    </message>
    <message>
        <source>After the first step, %1 of the instances may fail without a rollback.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>Efter första steget får %1 av instanserna misslyckas utan tillbakarullning.</translation>
    </message>
    <message>
        <source>The rollout may leave out %1 of the sites if they cannot be reached.</source>
        <extracomment>%1: a number or a percentage.</extracomment>
        <translation>Utrullningen får utelämna %1 av platserna om de inte kan nås.</translation>
    </message>
    <message>
        <source>If no instance can try the change, it is stored untested, like a direct write.</source>
        <translation>Om ingen instans kan prova ändringen sparas den otestad, som en direkt skrivning.</translation>
    </message>
    <message>
        <source>Urgent rollout: it skips the approvals, the metric and the minimum bake time of the policy.</source>
        <translation>Brådskande utrullning: den hoppar över policyns godkännanden, mätvärde och kortaste observationstid.</translation>
    </message>
    <message>
        <source>You cannot approve on a read-only connection.</source>
        <translation>Du kan inte godkänna via en skrivskyddad anslutning.</translation>
    </message>
    <message>
        <source>Another person must approve your change.</source>
        <translation>En annan person måste godkänna din ändring.</translation>
    </message>
    <message>
        <source>You have approved this change.</source>
        <translation>Du har godkänt ändringen.</translation>
    </message>
    <message>
        <source>Sign in to approve this change.</source>
        <translation>Logga in för att godkänna ändringen.</translation>
    </message>
    <message>
        <source>You are not an approver. Ask one of these: %1</source>
        <extracomment>%1: names of tokens or persons.</extracomment>
        <translation>Du får inte godkänna. Fråga någon av dessa: %1</translation>
    </message>
    <message>
        <source>To approve, you need write permission on the application.</source>
        <translation>För att godkänna behöver du skrivbehörighet till applikationen.</translation>
    </message>
    <message>
        <source>These instances may pass without loading the file: %1.</source>
        <translation>Dessa instanser kan klara steget utan att läsa in filen: %1.</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>Dessa platser har ingen aktiv instans: %1.</translation>
    </message>
    <message>
        <source>These services get the change untested: %1.</source>
        <translation>Dessa tjänster får ändringen otestad: %1.</translation>
    </message>
    <message>
        <source>No instance can try these patches: %1.</source>
        <translation>Ingen instans kan prova dessa patchar: %1.</translation>
    </message>
    <message>
        <source>No instance can try the change now, so it fails if it is approved. Wait until one is back.</source>
        <translation>Ingen instans kan prova ändringen just nu, så den misslyckas om den godkänns. Vänta tills någon är tillbaka.</translation>
    </message>
    <message>
        <source>No instance could try the change when it was proposed.</source>
        <translation>Ingen instans kunde prova ändringen när den föreslogs.</translation>
    </message>
    <message>
        <source>A restart of these instances interrupts their services: %1.</source>
        <translation>En omstart av dessa instanser avbryter deras tjänster: %1.</translation>
    </message>
    <message>
        <source>These instances are out of service, and get the change without trying it: %1.</source>
        <translation>Dessa instanser är ur drift och får ändringen utan att prova den: %1.</translation>
    </message>
    <message>
        <source>The change pins values that %1 has stored for these secrets: %2.</source>
        <translation>Ändringen låser värden som %1 har sparat för dessa hemligheter: %2.</translation>
    </message>
</context>
<context>
    <name>nesoi::ProviderPane</name>
    <message>
        <source>Issuer</source>
        <extracomment>The URL of an OpenID provider.</extracomment>
        <translation>Utfärdare</translation>
    </message>
    <message>
        <source>Client ID</source>
        <translation>Klient-ID</translation>
    </message>
    <message>
        <source>Scopes</source>
        <translation>Omfång</translation>
    </message>
    <message>
        <source>CA file</source>
        <translation>CA-fil</translation>
    </message>
    <message>
        <source>only for a private CA</source>
        <translation>bara för en privat CA</translation>
    </message>
    <message>
        <source>Open this page in your browser, and confirm the code.</source>
        <translation>Öppna sidan i webbläsaren och bekräfta koden.</translation>
    </message>
    <message>
        <source>Open Page</source>
        <translation>Öppna sidan</translation>
    </message>
    <message>
        <source>only if the provider needs one</source>
        <translation>bara om leverantören kräver en</translation>
    </message>
    <message>
        <source>Client secret</source>
        <translation>Klienthemlighet</translation>
    </message>
    <message>
        <source>Token name</source>
        <translation>Tokennamn</translation>
    </message>
    <message>
        <source>only to choose among several tokens</source>
        <translation>bara för att välja mellan flera token</translation>
    </message>
</context>
<context>
    <name>nesoi::RemoveNodeDialog</name>
    <message>
        <source>Remove the node %1?</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Ta bort noden %1?</translation>
    </message>
    <message>
        <source>Never remove a node that is still running behind a network partition, or both sides will have a majority.</source>
        <translation>Ta aldrig bort en nod som fortfarande körs bakom en nätverkspartition. Då får båda sidor majoritet.</translation>
    </message>
    <message>
        <source>The node will no longer count towards the majority, unless it returns.</source>
        <translation>Noden räknas inte längre för majoriteten, om den inte kommer tillbaka.</translation>
    </message>
    <message>
        <source>You are connected to a node that is cut off, so the nodes that seem dead may be running.</source>
        <translation>Du är ansluten till en avskuren nod, så noder som verkar döda kan vara igång.</translation>
    </message>
    <message>
        <source>&amp;Remove Node</source>
        <translation>&amp;Ta bort noden</translation>
    </message>
    <message>
        <source>The node %1 was removed.</source>
        <extracomment>%1 is a node&apos;s address.</extracomment>
        <translation>Noden %1 togs bort.</translation>
    </message>
    <message>
        <source>You cannot remove the node, because this connection is read-only.</source>
        <translation>Du kan inte ta bort noden, eftersom anslutningen är skrivskyddad.</translation>
    </message>
    <message>
        <source>Only an administrator can remove the node.</source>
        <translation>Bara en administratör kan ta bort noden.</translation>
    </message>
    <message>
        <source>To remove the node, connect to a node of release 0.2.0 or later.</source>
        <translation>Anslut till en nod med version 0.2.0 eller senare för att ta bort noden.</translation>
    </message>
</context>
<context>
    <name>nesoi::RenameDialog</name>
    <message>
        <source>Rename %1</source>
        <extracomment>%1: name of an application, a host or a web-hook.</extracomment>
        <translation>Byt namn på %1</translation>
    </message>
    <message>
        <source>&amp;New name</source>
        <translation>&amp;Nytt namn</translation>
    </message>
    <message>
        <source>&amp;Review…</source>
        <extracomment>Button: shows what the new name changes, before anything is sent.</extracomment>
        <translation>&amp;Granska…</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestDialog</name>
    <message>
        <source>Reason</source>
        <translation>Anledning</translation>
    </message>
    <message>
        <source>Reason, for the history (optional)</source>
        <translation>Anledning, för historiken (valfritt)</translation>
    </message>
    <message>
        <source>The request may have succeeded. It is safe to repeat it.</source>
        <translation>Begäran kan ha lyckats. Det är säkert att upprepa den.</translation>
    </message>
</context>
<context>
    <name>nesoi::RequestQueue</name>
    <message>
        <source>The response of the node is incomplete.</source>
        <translation>Nodens svar är ofullständigt.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceBrowser</name>
    <message>
        <source>Select a single one to see its content.</source>
        <translation>Välj bara en för att se vad den innehåller.</translation>
    </message>
    <message>
        <source>Dupl&amp;icate…</source>
        <translation>&amp;Duplicera…</translation>
    </message>
    <message>
        <source>R&amp;ename…</source>
        <translation>&amp;Byt namn…</translation>
    </message>
    <message>
        <source>De&amp;lete…</source>
        <translation>&amp;Ta bort…</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>&amp;Importera…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xportera…</translation>
    </message>
    <message>
        <source>&amp;Filter the List</source>
        <extracomment>Moves the focus to the field that filters the list.</extracomment>
        <translation>&amp;Filtrera listan</translation>
    </message>
    <message>
        <source>&amp;Switch Between List and Text</source>
        <extracomment>Moves the focus between the list and the text beside or below it.</extracomment>
        <translation>Växla mellan &amp;lista och text</translation>
    </message>
    <message>
        <source>Cop&amp;y to Another Cluster…</source>
        <extracomment>Copies a resource, after the user has chosen the cluster and seen the difference.</extracomment>
        <translation>Kopiera till annat klus&amp;ter…</translation>
    </message>
    <message>
        <source>Compare These Applications</source>
        <translation>Jämför dessa applikationer</translation>
    </message>
    <message>
        <source>Compare With Another Application…</source>
        <translation>Jämför med en annan applikation…</translation>
    </message>
    <message>
        <source>An export leaves out the web-hooks for a prefix. Only a backup keeps them.</source>
        <translation>En export utelämnar webbhookar för ett prefix. Bara en säkerhetskopia behåller dem.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceCommands</name>
    <message>
        <source>Application</source>
        <translation>Applikation</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Tjänst</translation>
    </message>
    <message>
        <source>Host of %1</source>
        <extracomment>%1 is the name of a service.</extracomment>
        <translation>Värd för %1</translation>
    </message>
    <message>
        <source>Web-hook of %1</source>
        <extracomment>%1 is the name of an application or a service.</extracomment>
        <translation>Webbhook för %1</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nod</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceEditor</name>
    <message>
        <source>The path was copied.</source>
        <translation>Sökvägen kopierades.</translation>
    </message>
    <message>
        <source>The command that reads it was copied.</source>
        <translation>Kommandot som läser den kopierades.</translation>
    </message>
    <message>
        <source>The command that writes it was copied.</source>
        <translation>Kommandot som skriver den kopierades.</translation>
    </message>
    <message>
        <source>JSON of %1</source>
        <translation>JSON för %1</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Försök igen</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 finns inte</translation>
    </message>
    <message>
        <source>It may have been deleted.</source>
        <translation>Den kan ha tagits bort.</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 kunde inte läsas</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <extracomment>While a resource is being read. %1: its path.</extracomment>
        <translation>Läser %1…</translation>
    </message>
    <message>
        <source>Saving…</source>
        <extracomment>Beside the name of a resource: its changes are being sent to the node.</extracomment>
        <translation>Sparar…</translation>
    </message>
    <message>
        <source>Edited</source>
        <extracomment>Beside the name of a resource: it has unsaved changes.</extracomment>
        <translation>Redigerad</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <extracomment>Shows the changes to a resource before they are sent.</extracomment>
        <translation>&amp;Spara…</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <translation>Fö&amp;rkasta ändringarna</translation>
    </message>
    <message>
        <source>&amp;Merge…</source>
        <extracomment>Merges the user&apos;s own changes with those that another user made meanwhile.</extracomment>
        <translation>&amp;Sammanfoga…</translation>
    </message>
    <message>
        <source>Show What &amp;Changed Elsewhere</source>
        <translation>Visa vad som ändrats på &amp;annat håll</translation>
    </message>
    <message>
        <source>Copy Pat&amp;h</source>
        <translation>Kopiera sök&amp;väg</translation>
    </message>
    <message>
        <source>Copy as curl (&amp;GET)</source>
        <extracomment>curl is a program; GET is an HTTP method.</extracomment>
        <translation>Kopiera som curl (G&amp;ET)</translation>
    </message>
    <message>
        <source>Copy as curl (PUT)</source>
        <extracomment>curl is a program; PUT is an HTTP method.</extracomment>
        <translation>Kopiera som curl (&amp;PUT)</translation>
    </message>
    <message>
        <source>&amp;Read Again</source>
        <translation>&amp;Läs in igen</translation>
    </message>
    <message>
        <source>Save…</source>
        <extracomment>Button: shows the changes to a resource before they are sent.</extracomment>
        <translation>Spara…</translation>
    </message>
    <message>
        <source>Shows the difference before anything is sent (%1)</source>
        <translation>Visar skillnaden innan något skickas (%1)</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Förkasta</translation>
    </message>
    <message>
        <source>Reverts to the version stored on the node. You can undo this.</source>
        <translation>Återgår till det som finns på noden; kan ångras</translation>
    </message>
    <message>
        <source>More</source>
        <extracomment>Button: opens a menu with more actions.</extracomment>
        <translation>Mer</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <extracomment>Shows all versions of a resource.</extracomment>
        <translation>&amp;Historik</translation>
    </message>
    <message>
        <source>Schema</source>
        <extracomment>Tab: the JSON Schema of an application.</extracomment>
        <translation>Schema</translation>
    </message>
    <message>
        <source>Propose…</source>
        <extracomment>Button: shows a change, and then asks other people to approve it.</extracomment>
        <translation>Föreslå…</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceForm</name>
    <message>
        <source>The form cannot show this text, because it is not valid JSON. Correct the text first.</source>
        <translation>Formuläret kan inte visa texten, eftersom den inte är giltig JSON. Rätta texten först.</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceHeader</name>
    <message>
        <source>Updated %1</source>
        <extracomment>When a resource was last written. %1: such as &quot;3 minutes ago&quot;.</extracomment>
        <translation>Uppdaterad %1</translation>
    </message>
    <message>
        <source>Changed by %1</source>
        <extracomment>%1: name of a token, or an IP address.</extracomment>
        <translation>Ändrad av %1</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceList</name>
    <message>
        <source>%1 of %2</source>
        <comment>Counts of resources: those that match, all</comment>
        <translation>%1 av %2</translation>
    </message>
    <message>
        <source>Nothing matches “%1”</source>
        <extracomment>%1: the text in the filter field.</extracomment>
        <translation>Inget matchar ”%1”</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Inte ansluten</translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>Visa alla</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>Den här anslutningen är skrivskyddad</translation>
    </message>
    <message>
        <source>No access</source>
        <translation>Ingen åtkomst</translation>
    </message>
    <message>
        <source>None that you have permission to read</source>
        <translation>Inget som du får läsa</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceOperations</name>
    <message>
        <source>Duplicate Application</source>
        <translation>Duplicera applikation</translation>
    </message>
    <message>
        <source>New Application</source>
        <translation>Ny applikation</translation>
    </message>
    <message>
        <source>Duplicate Host</source>
        <translation>Duplicera värd</translation>
    </message>
    <message>
        <source>New Host</source>
        <translation>Ny värd</translation>
    </message>
    <message>
        <source>Duplicate Web-hook</source>
        <translation>Duplicera webbhook</translation>
    </message>
    <message>
        <source>New Web-hook</source>
        <translation>Ny webbhook</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Namn</translation>
    </message>
    <message>
        <source>%1 was created</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>%1 skapades</translation>
    </message>
    <message>
        <source>New Service</source>
        <translation>Ny tjänst</translation>
    </message>
    <message>
        <source>Name of the &amp;service</source>
        <translation>&amp;Tjänstens namn</translation>
    </message>
    <message>
        <source>Its first &amp;host</source>
        <extracomment>Label of a field, in a dialog that also asks for the name of the service.</extracomment>
        <translation>Dess första &amp;värd</translation>
    </message>
    <message>
        <source>New Token</source>
        <translation>Ny token</translation>
    </message>
    <message>
        <source>Your unsent changes are deleted as well. Undo cannot restore them.</source>
        <translation>Dina oskickade ändringar tas också bort. Ångra kan inte återställa dem.</translation>
    </message>
    <message>
        <source>New Policy</source>
        <translation>Ny policy</translation>
    </message>
</context>
<context>
    <name>nesoi::ResourceWriter</name>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the token is yours, rotate it to get a secret.</source>
        <extracomment>%1: path of a token.</extracomment>
        <translation>%1 finns, kanske för att begäran kom fram två gånger. Om det är din token, rotera den för att få en hemlighet.</translation>
    </message>
    <message>
        <source>The same change is already in the history, followed by another one. Check the history before you send it again.</source>
        <translation>Samma ändring finns redan i historiken, följd av en annan. Kontrollera historiken innan du skickar den igen.</translation>
    </message>
    <message>
        <source>%1 exists, perhaps because this request arrived twice. If the web-hook is yours, open it and enter its secret again.</source>
        <extracomment>%1: path of a web-hook.</extracomment>
        <translation>%1 finns, kanske för att begäran kom fram två gånger. Om det är din webbhook, öppna den och ange hemligheten igen.</translation>
    </message>
</context>
<context>
    <name>nesoi::RightsNotice</name>
    <message>
        <source>Your token has permission to read only some applications.</source>
        <translation>Din token får bara läsa vissa applikationer.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read applications.</source>
        <translation>Din token får inte läsa applikationer.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some services.</source>
        <translation>Din token får bara läsa vissa tjänster.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read services.</source>
        <translation>Din token får inte läsa tjänster.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some web-hooks.</source>
        <translation>Din token får bara läsa vissa webbhookar.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read web-hooks.</source>
        <translation>Din token får inte läsa webbhookar.</translation>
    </message>
    <message>
        <source>Your token has permission to read only some resources.</source>
        <translation>Din token får bara läsa vissa resurser.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read any resource.</source>
        <translation>Din token får inte läsa någon resurs.</translation>
    </message>
    <message>
        <source>Your token has permission to read only a part of %1.</source>
        <extracomment>%1 is a path such as /srv/shop.</extracomment>
        <translation>Din token får bara läsa en del av %1.</translation>
    </message>
    <message>
        <source>Your token does not have permission to read %1.</source>
        <translation>Din token får inte läsa %1.</translation>
    </message>
    <message>
        <source>Sign In…</source>
        <translation>Logga in…</translation>
    </message>
    <message>
        <source>Use Another Token…</source>
        <translation>Använd en annan token…</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutFields</name>
    <message>
        <source>Steps</source>
        <translation>Steg</translation>
    </message>
    <message>
        <source>How many instances have the change after each step, as increasing counts or percentages.</source>
        <translation>Hur många instanser som har ändringen efter varje steg: stigande antal eller procentsatser.</translation>
    </message>
    <message>
        <source>Canary label</source>
        <translation>Canary-etikett</translation>
    </message>
    <message>
        <source>The instances with this label get the change first.</source>
        <translation>Instanserna med den här etiketten får ändringen först.</translation>
    </message>
    <message>
        <source>Waves</source>
        <translation>Vågor</translation>
    </message>
    <message>
        <source>The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”.</source>
        <translation>Platsernas etiketter i den ordning de ändras, till exempel ”eu,us” eller ”pilot,shop-*”.</translation>
    </message>
    <message>
        <source>Sites after each wave</source>
        <translation>Platser efter varje våg</translation>
    </message>
    <message>
        <source>Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave.</source>
        <translation>Stigande antal eller procentsatser, till exempel ”1,10%,100%”. Som standard är varje plats en våg.</translation>
    </message>
    <message>
        <source>Bake time in seconds</source>
        <extracomment>How long the instances of a rollout&apos;s step must stay healthy.</extracomment>
        <translation>Observationstid i sekunder</translation>
    </message>
    <message>
        <source>How long the instances of a step must stay healthy.</source>
        <translation>Hur länge instanserna i ett steg måste förbli friska.</translation>
    </message>
    <message>
        <source>Timeout in seconds</source>
        <translation>Tidsgräns i sekunder</translation>
    </message>
    <message>
        <source>How long an instance may take to become healthy with the change.</source>
        <translation>Hur lång tid en instans får ta på sig att bli frisk med ändringen.</translation>
    </message>
    <message>
        <source>any</source>
        <extracomment>In a list of labels of instances: the rollout begins with no special label.</extracomment>
        <translation>valfri</translation>
    </message>
    <message>
        <source>automatic</source>
        <extracomment>In the empty field for a timeout: the cluster chooses it.</extracomment>
        <translation>automatisk</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>In the empty field for the waves of a rollout.</extracomment>
        <translation>inga</translation>
    </message>
    <message>
        <source>The policy requires a bake time of at least %L1 s.</source>
        <translation>Policyn kräver en observationstid på minst %L1 s.</translation>
    </message>
    <message>
        <source>Correct the field “%1”. %2</source>
        <extracomment>%1: title of a field. %2: a sentence that explains it.</extracomment>
        <translation>Rätta fältet ”%1”. %2</translation>
    </message>
    <message>
        <source>Add Wave</source>
        <extracomment>Button: opens a list of labels. The chosen one becomes the next wave of a rollout.</extracomment>
        <translation>Lägg till våg</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <extracomment>%1: title of a field. %2: its value.</extracomment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>No running instance is known in these waves: %1</source>
        <extracomment>%1: one or more labels.</extracomment>
        <translation>Det finns ingen känd instans som körs i dessa vågor: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutMetrics</name>
    <message>
        <source>not measured yet</source>
        <translation>inte uppmätt än</translation>
    </message>
    <message>
        <source>latest value %L1</source>
        <translation>senaste värde %L1</translation>
    </message>
    <message>
        <source>no value (%1)</source>
        <extracomment>Of a metric. %1: English text that says why.</extracomment>
        <translation>inget värde (%1)</translation>
    </message>
    <message>
        <source>worst value %L1</source>
        <translation>sämsta värde %L1</translation>
    </message>
    <message>
        <source>lower limit %L1</source>
        <translation>nedre gräns %L1</translation>
    </message>
    <message>
        <source>upper limit %L1</source>
        <translation>övre gräns %L1</translation>
    </message>
    <message>
        <source>below the limit</source>
        <translation>under gränsen</translation>
    </message>
    <message>
        <source>above the limit</source>
        <translation>över gränsen</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutPlans</name>
    <message>
        <source>Promote the rollout of %1</source>
        <translation>Släpp utrullningen av %1 till alla</translation>
    </message>
    <message>
        <source>Promote</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>Släpp till alla</translation>
    </message>
    <message>
        <source>All instances get the change at once. It will no longer be rolled back if one of them fails.</source>
        <translation>Alla instanser får ändringen direkt. Den rullas inte längre tillbaka om någon av dem misslyckas.</translation>
    </message>
    <message>
        <source>Abort the rollout of %1</source>
        <translation>Stoppa utrullningen av %1</translation>
    </message>
    <message>
        <source>Abort Rollout</source>
        <translation>Stoppa utrullning</translation>
    </message>
    <message>
        <source>Only the instances that are trying the change are rolled back. The application stays as it is.</source>
        <translation>Bara instanser som testar ändringen rullas tillbaka. Applikationen förblir oförändrad.</translation>
    </message>
    <message>
        <source>Healthy instances are rolled back in batches, so that the service stays available.</source>
        <translation>Friska instanser rullas tillbaka i omgångar, så att tjänsten förblir tillgänglig.</translation>
    </message>
    <message>
        <source>Approve the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Godkänn ändringen av %1</translation>
    </message>
    <message>
        <source>Reject the change of %1</source>
        <translation>Avslå ändringen av %1</translation>
    </message>
    <message>
        <source>Approve</source>
        <translation>Godkänn</translation>
    </message>
    <message>
        <source>Reject</source>
        <translation>Avslå</translation>
    </message>
    <message>
        <source>The rollout starts as soon as the change has all its approvals.</source>
        <translation>Utrullningen startar så snart ändringen har alla godkännanden.</translation>
    </message>
    <message>
        <source>The proposal ends, and its author sees your reason.</source>
        <translation>Förslaget avslutas och förslagsställaren ser din anledning.</translation>
    </message>
    <message>
        <source>Hurry the change of %1</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Påskynda ändringen av %1</translation>
    </message>
    <message>
        <source>Give It to All Now</source>
        <translation>Ge den till alla nu</translation>
    </message>
    <message>
        <source>All instances get the stored version at once, so the service may be interrupted. This is an emergency write.</source>
        <translation>Alla instanser får den sparade versionen samtidigt, så tjänsten kan avbrytas. Detta är en nödskrivning.</translation>
    </message>
    <message>
        <source>This resource has been changed in the meantime.</source>
        <translation>Resursen har ändrats under tiden.</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutStepBars</name>
    <message numerus="yes">
        <source>Step %L1: %Ln instance(s)</source>
        <translation>
            <numerusform>Steg %L1: %Ln instans</numerusform>
            <numerusform>Steg %L1: %Ln instanser</numerusform>
        </translation>
    </message>
    <message>
        <source>The progress of this step is not known, because not all of its hosts were read.</source>
        <translation>Stegets förlopp är okänt, eftersom inte alla dess värdar har lästs.</translation>
    </message>
    <message>
        <source>Instances that are healthy with the change: %L1 of %L2.</source>
        <translation>Instanser som är friska med ändringen: %L1 av %L2.</translation>
    </message>
    <message>
        <source>Waiting for the leader to confirm the step.</source>
        <translation>Väntar på att ledaren bekräftar steget.</translation>
    </message>
    <message>
        <source>Bake time left: about %1.</source>
        <extracomment>%1: a duration, such as &quot;30 s&quot;.</extracomment>
        <translation>Återstående observationstid: cirka %1.</translation>
    </message>
    <message>
        <source>%1 (lost)</source>
        <extracomment>%1: name of a site, such as a data centre, that cannot be reached.</extracomment>
        <translation>%1 (onåbar)</translation>
    </message>
    <message>
        <source>no site</source>
        <extracomment>Caption of the step of a rollout whose instances belong to no site, such as a data centre.</extracomment>
        <translation>ingen plats</translation>
    </message>
    <message numerus="yes">
        <source>%1: %Ln instance(s)</source>
        <extracomment>Caption of a step of a rollout. %1: names of sites.</extracomment>
        <translation>
            <numerusform>%1: %Ln instans</numerusform>
            <numerusform>%1: %Ln instanser</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutView</name>
    <message>
        <source>Skipped because not alive: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Hoppas över (lever inte): %1</translation>
    </message>
    <message>
        <source>Skipped because nesoi is too old: %1</source>
        <translation>Hoppas över (nesoi är för gammalt): %1</translation>
    </message>
    <message>
        <source>Skipped because it does not reload: %1</source>
        <translation>Hoppas över (läser inte om konfigurationen): %1</translation>
    </message>
    <message>
        <source>Skipped: %1</source>
        <translation>Hoppas över: %1</translation>
    </message>
    <message>
        <source>%1 has failed. %2</source>
        <extracomment>%1: name of a host; %2: a sentence about it, such as &quot;Its check fails since the change.&quot;</extracomment>
        <translation>%1 har misslyckats. %2</translation>
    </message>
    <message>
        <source>The rollout has not changed the application.</source>
        <translation>Utrullningen har inte ändrat applikationen.</translation>
    </message>
    <message>
        <source>Rollout in step %1 of %2</source>
        <translation>Utrullning i steg %1 av %2</translation>
    </message>
    <message>
        <source>Being promoted</source>
        <extracomment>State of a rollout: its change is about to be stored for all instances.</extracomment>
        <translation>Släpps till alla</translation>
    </message>
    <message>
        <source>Promoted</source>
        <extracomment>State of a rollout: its change was stored for all instances.</extracomment>
        <translation>Släppt till alla</translation>
    </message>
    <message>
        <source>The change was stored.</source>
        <translation>Ändringen sparades.</translation>
    </message>
    <message>
        <source>Rolled back in step %1 of %2</source>
        <extracomment>State of a rollout: an instance has failed, so the change was withdrawn.</extracomment>
        <translation>Tillbakarullad i steg %1 av %2</translation>
    </message>
    <message>
        <source>Aborted in step %1 of %2</source>
        <translation>Stoppad i steg %1 av %2</translation>
    </message>
    <message>
        <source>Superseded in step %1 of %2</source>
        <translation>Ersatt i steg %1 av %2</translation>
    </message>
    <message>
        <source>Another change to the application has ended the rollout.</source>
        <translation>En annan ändring av applikationen har avslutat utrullningen.</translation>
    </message>
    <message>
        <source>This node is too old for rollouts and schemas</source>
        <translation>Den här noden är för gammal för utrullningar och scheman</translation>
    </message>
    <message>
        <source>Upgrade all nodes to use them.</source>
        <translation>Uppgradera alla noder för att använda de här funktionerna.</translation>
    </message>
    <message>
        <source>The rollout cannot be read</source>
        <translation>Utrullningen kan inte läsas</translation>
    </message>
    <message>
        <source>Your token does not have permission to read it.</source>
        <translation>Din token får inte läsa den.</translation>
    </message>
    <message>
        <source>Started by %1, %2.</source>
        <extracomment>About a rollout. %1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>Startad av %1, %2.</translation>
    </message>
    <message>
        <source>Roll Out…</source>
        <extracomment>Gives the edited configuration to the instances, step by step.</extracomment>
        <translation>Rulla ut…</translation>
    </message>
    <message>
        <source>Gives your edits to a few instances first, if no other rollout is running</source>
        <translation>Ger dina ändringar till några få instanser först, om ingen annan utrullning pågår</translation>
    </message>
    <message>
        <source>Promote…</source>
        <extracomment>Ends a rollout early and gives its change to all instances.</extracomment>
        <translation>Släpp till alla…</translation>
    </message>
    <message>
        <source>Abort…</source>
        <translation>Stoppa utrullning…</translation>
    </message>
    <message>
        <source>Undo…</source>
        <translation>Ångra…</translation>
    </message>
    <message>
        <source>Edit This Change</source>
        <translation>Redigera ändringen</translation>
    </message>
    <message>
        <source>Some instances are trying another configuration. Saving a change ends the rollout.</source>
        <translation>Vissa instanser testar en annan konfiguration. Om du sparar en ändring avslutas utrullningen.</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Visa</translation>
    </message>
    <message>
        <source>Save or discard your edits first.</source>
        <translation>Spara eller förkasta dina ändringar först.</translation>
    </message>
    <message>
        <source>This rollout has ended.</source>
        <translation>Den här utrullningen är avslutad.</translation>
    </message>
    <message>
        <source>Skipped because out of service: %1</source>
        <translation>Hoppas över (ur drift): %1</translation>
    </message>
    <message>
        <source>Skipped because stopped: %1</source>
        <translation>Hoppas över (stoppad): %1</translation>
    </message>
    <message>
        <source>Not rolled back yet: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Ännu inte tillbakarullade: %1</translation>
    </message>
    <message>
        <source>Failed, but tolerated: %1</source>
        <extracomment>%1: names of hosts. The rollout has continued in spite of their failure.</extracomment>
        <translation>Misslyckades, men tolereras: %1</translation>
    </message>
    <message>
        <source>Cannot show that the file was loaded: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Kan inte visa att filen lästes in: %1</translation>
    </message>
    <message>
        <source>Not in batches because nesoi is too old: %1</source>
        <extracomment>%1: names of hosts.</extracomment>
        <translation>Inte i omgångar (nesoi är för gammalt): %1</translation>
    </message>
    <message>
        <source>A node is too old for batches, so all instances of a step change at once.</source>
        <translation>En nod är för gammal för omgångar, så alla instanser i ett steg ändras samtidigt.</translation>
    </message>
    <message>
        <source>Skipped because its token may not read the application: %1</source>
        <translation>Hoppas över (token får inte läsa applikationen): %1</translation>
    </message>
    <message>
        <source>Another change has superseded the proposal</source>
        <translation>En annan ändring har ersatt förslaget</translation>
    </message>
    <message>
        <source>The rollout could not start</source>
        <translation>Utrullningen kunde inte starta</translation>
    </message>
    <message>
        <source>Rejected by %1</source>
        <translation>Avslaget av %1</translation>
    </message>
    <message>
        <source>Stored untested, because no instance could try the change</source>
        <translation>Sparad otestad, eftersom ingen instans kunde testa ändringen</translation>
    </message>
    <message>
        <source>Waiting for the leader to start the rollout</source>
        <translation>Väntar på att ledaren startar utrullningen</translation>
    </message>
    <message>
        <source>Waiting for approval (%L1 of %L2)</source>
        <extracomment>%1: how many approvals a change has; %2: how many it needs.</extracomment>
        <translation>Väntar på godkännande (%L1 av %L2)</translation>
    </message>
    <message>
        <source>Approved by %1.</source>
        <translation>Godkänd av %1.</translation>
    </message>
    <message>
        <source>Proposed by %1, %2.</source>
        <extracomment>%1: name of a token, or an address; %2: date and time.</extracomment>
        <translation>Föreslagen av %1, %2.</translation>
    </message>
    <message>
        <source>Approve…</source>
        <translation>Godkänn…</translation>
    </message>
    <message>
        <source>Reject…</source>
        <translation>Avslå…</translation>
    </message>
    <message>
        <source>Skipped because the site cannot be reached: %1</source>
        <translation>Överhoppade eftersom platsen inte kan nås: %1</translation>
    </message>
    <message>
        <source>The site %1 could not be reached in time. Check its connection, and roll out again.</source>
        <extracomment>%1: name of a site, such as a data centre.</extracomment>
        <translation>Platsen %1 kunde inte nås i tid. Kontrollera dess anslutning och rulla ut igen.</translation>
    </message>
    <message>
        <source>Lost sites: %1</source>
        <extracomment>%1: names of sites, such as data centres, that cannot be reached.</extracomment>
        <translation>Onåbara platser: %1</translation>
    </message>
    <message>
        <source>Skipped because the policy does not name its service: %1</source>
        <translation>Hoppas över (policyn nämner inte tjänsten): %1</translation>
    </message>
    <message>
        <source>Reason for the change: %1</source>
        <translation>Anledning till ändringen: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::RolloutWatch</name>
    <message>
        <source>Showing this rollout requires a newer release of the console.</source>
        <translation>Den kräver en nyare konsol.</translation>
    </message>
</context>
<context>
    <name>nesoi::RunningDiff</name>
    <message>
        <source>Before</source>
        <translation>Före</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Nu</translation>
    </message>
    <message>
        <source>With the rollout</source>
        <translation>Med utrullningen</translation>
    </message>
    <message>
        <source>Works (%1)</source>
        <extracomment>Titles of two versions of a configuration. %1: the name of the version, such as 3f9c2ab.</extracomment>
        <translation>Fungerar (%1)</translation>
    </message>
    <message>
        <source>Running (%1)</source>
        <translation>Körs (%1)</translation>
    </message>
    <message>
        <source>Stored (%1)</source>
        <translation>Sparad (%1)</translation>
    </message>
</context>
<context>
    <name>nesoi::SaveWatch</name>
    <message>
        <source>Your change of %1 was saved only on a node that is cut off or down</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Din ändring av %1 sparades bara på en nod som är avskuren eller nere</translation>
    </message>
    <message>
        <source>Your change of %1 was overwritten by a write that had not seen it</source>
        <extracomment>%1: path of a resource.</extracomment>
        <translation>Din ändring av %1 skrevs över av en skrivning som inte kände till den</translation>
    </message>
    <message>
        <source>The console has kept your edit.</source>
        <translation>Konsolen har behållit din redigering.</translation>
    </message>
    <message>
        <source>Apply Again…</source>
        <extracomment>Button: reviews a change again that has not reached the cluster.</extracomment>
        <translation>Tillämpa igen…</translation>
    </message>
</context>
<context>
    <name>nesoi::SearchPage</name>
    <message>
        <source>&amp;Stop</source>
        <extracomment>Button: stops a search.</extracomment>
        <translation>S&amp;toppa</translation>
    </message>
    <message>
        <source>&amp;Search</source>
        <translation>&amp;Sök</translation>
    </message>
    <message>
        <source>&amp;Replace…</source>
        <translation>&amp;Ersätt…</translation>
    </message>
    <message>
        <source>Searched up to %1…</source>
        <extracomment>Progress of a search. %1: path of a resource.</extracomment>
        <translation>Genomsökt till %1…</translation>
    </message>
    <message>
        <source>There may be more results: the search stopped at %1.</source>
        <translation>Det kan finnas fler: sökningen slutade vid %1.</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>Söker…</translation>
    </message>
    <message>
        <source>The search has failed</source>
        <translation>Sökningen misslyckades</translation>
    </message>
    <message>
        <source>Which resources contain a text?</source>
        <translation>Vilka resurser innehåller en text?</translation>
    </message>
    <message>
        <source>Search for a host name, for example. You can replace the text everywhere, and undo the replacement.</source>
        <translation>Till exempel ett värdnamn. Du kan ersätta det överallt, och ångra det.</translation>
    </message>
    <message>
        <source>No resource contains “%1”</source>
        <translation>Ingen resurs innehåller ”%1”</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Sökning</translation>
    </message>
    <message>
        <source>Text in configurations, endpoints, web-hooks…</source>
        <translation>Text i konfigurationer, slutpunkter, webbhookar…</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>Text att söka efter</translation>
    </message>
    <message>
        <source>Where to search</source>
        <translation>Var sökningen görs</translation>
    </message>
    <message>
        <source>Everywhere</source>
        <translation>Överallt</translation>
    </message>
    <message>
        <source>Applications</source>
        <translation>Applikationer</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Tjänster</translation>
    </message>
    <message>
        <source>Web-hooks</source>
        <translation>Webbhookar</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>Match &amp;case</source>
        <translation>Skilj på versa&amp;ler</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Ersätt med</translation>
    </message>
    <message>
        <source>Shows all differences before anything is sent</source>
        <translation>Visar alla skillnader innan något skickas</translation>
    </message>
    <message>
        <source>Resources that contain the text</source>
        <translation>Resurser som innehåller texten</translation>
    </message>
    <message>
        <source>Searc&amp;h in Contents…</source>
        <extracomment>Opens the page that searches the contents of all resources.</extracomment>
        <translation>Sök i inne&amp;håll…</translation>
    </message>
    <message>
        <source>It has been deleted.</source>
        <translation>Den har tagits bort.</translation>
    </message>
    <message>
        <source>It has been changed since the search. Search again.</source>
        <translation>Den har ändrats sedan sökningen. Sök igen.</translation>
    </message>
    <message>
        <source>Replace “%1” with “%2”</source>
        <extracomment>%1 and %2 are texts in resources.</extracomment>
        <translation>Ersätt ”%1” med ”%2”</translation>
    </message>
    <message>
        <source>The search is not complete. Other resources may contain the text, too.</source>
        <translation>Sökningen är inte fullständig. Även andra resurser kan innehålla texten.</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Replace %Ln hit(s)…</source>
        <translation>
            <numerusform>&amp;Ersätt %Ln träff…</numerusform>
            <numerusform>&amp;Ersätt %Ln träffar…</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 in %2.</source>
        <extracomment>%1: such as &quot;3 hits&quot;. %2: such as &quot;2 resources&quot;.</extracomment>
        <translation>%1 i %2.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln hit(s)</source>
        <translation>
            <numerusform>%Ln träff</numerusform>
            <numerusform>%Ln träffar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln resource(s)</source>
        <translation>
            <numerusform>%Ln resurs</numerusform>
            <numerusform>%Ln resurser</numerusform>
        </translation>
    </message>
    <message>
        <source>The search was stopped</source>
        <translation>Sökningen stoppades</translation>
    </message>
    <message>
        <source>No resource that you have permission to read contains “%1”</source>
        <translation>Inget som du får läsa innehåller ”%1”</translation>
    </message>
    <message>
        <source>Schemas and the secrets of web-hooks and tokens are not searched.</source>
        <translation>Scheman och hemligheter för webbhookar och token genomsöks inte.</translation>
    </message>
    <message>
        <source>&amp;Whole word</source>
        <translation>Hela &amp;ord</translation>
    </message>
    <message>
        <source>&amp;All</source>
        <extracomment>Box above the hits of a search: all of them are to be replaced.</extracomment>
        <translation>&amp;Markera alla</translation>
    </message>
    <message>
        <source>Search &amp;More</source>
        <extracomment>Button: continues a search.</extracomment>
        <translation>Sök v&amp;idare</translation>
    </message>
    <message>
        <source>Show secrets</source>
        <translation>Visa hemligheter</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretDetail</name>
    <message>
        <source>version destroyed or missing</source>
        <translation>versionen är förstörd eller saknas</translation>
    </message>
    <message>
        <source>in a running rollout</source>
        <translation>i en pågående utrullning</translation>
    </message>
    <message>
        <source>in a waiting proposal</source>
        <translation>i ett väntande förslag</translation>
    </message>
    <message>
        <source>latest version</source>
        <translation>senaste versionen</translation>
    </message>
    <message>
        <source>older version</source>
        <translation>äldre version</translation>
    </message>
    <message>
        <source>%1 could not be read</source>
        <translation>%1 kunde inte läsas</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Värde</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Stäng</translation>
    </message>
    <message>
        <source>&amp;Copy and Close</source>
        <translation>&amp;Kopiera och stäng</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versioner</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Tid</translation>
    </message>
    <message>
        <source>By</source>
        <translation>Av</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Anledning</translation>
    </message>
    <message>
        <source>Show Value</source>
        <translation>Visa värdet</translation>
    </message>
    <message>
        <source>Roll Out This Version…</source>
        <translation>Rulla ut versionen…</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Används av</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Applikation</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Tillstånd</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>Även applikationer som din token inte får läsa använder hemligheten.</translation>
    </message>
    <message>
        <source>To use this secret, write %1 in a configuration.</source>
        <translation>Skriv %1 i en konfiguration för att använda hemligheten.</translation>
    </message>
    <message>
        <source>its programs may still use this version</source>
        <translation>dess program kanske fortfarande använder versionen</translation>
    </message>
    <message>
        <source>its instances may fall back to this version</source>
        <translation>dess instanser kan falla tillbaka på versionen</translation>
    </message>
    <message>
        <source>its instances still use this version</source>
        <translation>dess instanser använder fortfarande versionen</translation>
    </message>
    <message numerus="yes">
        <source>%Ln instance(s) still use this version</source>
        <translation>
            <numerusform>%Ln instans använder fortfarande versionen</numerusform>
            <numerusform>%Ln instanser använder fortfarande versionen</numerusform>
        </translation>
    </message>
    <message>
        <source>stored, but another version is still needed</source>
        <translation>sparad, men en annan version behövs fortfarande</translation>
    </message>
    <message>
        <source>stored; what runs is unknown</source>
        <translation>sparad; okänt vad som körs</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretField</name>
    <message>
        <source>set, but hidden</source>
        <extracomment>The web-hook has a secret, but the nodes never show it.</extracomment>
        <translation>angiven, men dold</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>inte angiven</translation>
    </message>
    <message>
        <source>New Secret</source>
        <extracomment>Button: creates a new secret for a web-hook.</extracomment>
        <translation>Ny hemlighet</translation>
    </message>
    <message>
        <source>Remove</source>
        <extracomment>Button: removes the secret of a web-hook.</extracomment>
        <translation>Avlägsna</translation>
    </message>
</context>
<context>
    <name>nesoi::SecretsPage</name>
    <message>
        <source>Secrets</source>
        <translation>Hemligheter</translation>
    </message>
    <message>
        <source>The console reads a value only if you ask for it.</source>
        <translation>Konsolen läser ett värde bara när du ber om det.</translation>
    </message>
    <message>
        <source>The list has only the secrets on which your token has a permission.</source>
        <translation>Listan visar bara de hemligheter som din token har behörighet till.</translation>
    </message>
    <message>
        <source>&amp;New Secret…</source>
        <translation>&amp;Ny hemlighet…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Namn</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Används av</translation>
    </message>
    <message>
        <source>There are no secrets yet</source>
        <translation>Det finns inga hemligheter än</translation>
    </message>
    <message>
        <source>A secret keeps a password encrypted, and out of configurations and their history.</source>
        <translation>En hemlighet håller ett lösenord krypterat och utanför konfigurationer och deras historik.</translation>
    </message>
    <message>
        <source>Reload Secrets</source>
        <translation>Läs in hemligheter igen</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>Rotera…</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Namn</translation>
    </message>
    <message>
        <source>New Secret</source>
        <translation>Ny hemlighet</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>Spara</translation>
    </message>
    <message>
        <source>Applications that your token may not read also use this secret.</source>
        <translation>Även applikationer som din token inte får läsa använder hemligheten.</translation>
    </message>
    <message>
        <source>Another change of %1 is being rolled out, or waits for approvals.</source>
        <translation>En annan ändring av %1 rullas ut eller väntar på godkännanden.</translation>
    </message>
    <message>
        <source>Your token has no write permission on %1.</source>
        <translation>Din token saknar skrivbehörighet för %1.</translation>
    </message>
    <message>
        <source>No application uses this secret.</source>
        <translation>Ingen applikation använder hemligheten.</translation>
    </message>
    <message>
        <source>The value becomes a new version. Keep the old value valid until all rollouts have ended.</source>
        <translation>Värdet blir en ny version. Låt det gamla värdet gälla tills alla utrullningar är klara.</translation>
    </message>
    <message>
        <source>You can store a new version now, and roll it out later.</source>
        <translation>Du kan spara en ny version nu och rulla ut den senare.</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>Rotera %1</translation>
    </message>
    <message>
        <source>Store and Roll Out…</source>
        <translation>Spara och rulla ut…</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored</source>
        <translation>Version %1 av %2 har sparats</translation>
    </message>
    <message>
        <source>Roll out version %1 of the secret %2</source>
        <translation>Rulla ut version %1 av hemligheten %2</translation>
    </message>
    <message>
        <source>Version %1 of %2 was stored just before yours</source>
        <extracomment>%1: a version. %2: path of a secret.</extracomment>
        <translation>Version %1 av %2 sparades strax före din</translation>
    </message>
    <message>
        <source>Your request may have arrived twice. If so, both versions have the same value, and you need only the later one.</source>
        <translation>Din begäran kan ha kommit fram två gånger. I så fall har båda versionerna samma värde, och du behöver bara den senare.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceEffects</name>
    <message>
        <source>Hosts that stay in service in %1: %2</source>
        <extracomment>%1: name of a service. %2: names of hosts.</extracomment>
        <translation>Värdar som förblir i drift i %1: %2</translation>
    </message>
    <message>
        <source>%1 will have no host left that clients can use.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 kommer inte att ha någon värd kvar som klienter kan använda.</translation>
    </message>
    <message>
        <source>%1 may have no host left. The console does not know all of its hosts.</source>
        <extracomment>%1: name of a service.</extracomment>
        <translation>%1 kanske inte har någon värd kvar. Konsolen känner inte till alla dess värdar.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceHeader</name>
    <message numerus="yes">
        <source>%Ln host(s)</source>
        <translation>
            <numerusform>%Ln värd</numerusform>
            <numerusform>%Ln värdar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) alive</source>
        <extracomment>About a service. %1: how many of its hosts are alive; %n: how many hosts it has.</extracomment>
        <translation>
            <numerusform>%1 av %Ln värd lever</numerusform>
            <numerusform>%1 av %Ln värdar lever</numerusform>
        </translation>
    </message>
    <message>
        <source>no master</source>
        <extracomment>About a service: none of its hosts claims to be the master.</extracomment>
        <translation>ingen master</translation>
    </message>
    <message>
        <source>master: %1</source>
        <extracomment>About a service. %1: the host that clients trust as the master.</extracomment>
        <translation>master: %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln expired</source>
        <extracomment>Number of a service&apos;s hosts that were not refreshed within their lifetime (TTL).</extracomment>
        <translation>
            <numerusform>%Ln utgången</numerusform>
            <numerusform>%Ln utgångna</numerusform>
        </translation>
    </message>
    <message>
        <source>Expired hosts</source>
        <translation>Utgångna värdar</translation>
    </message>
    <message>
        <source>They missed their heartbeats. Clients find only those that a floor holds.</source>
        <translation>Deras livstecken uteblev. Klienter hittar bara dem som en miniminivå håller kvar.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceList</name>
    <message>
        <source>Services</source>
        <translation>Tjänster</translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation>Filtrera på namn</translation>
    </message>
    <message>
        <source>New Service…</source>
        <translation>Ny tjänst…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s)</source>
        <translation>
            <numerusform>%Ln tjänst</numerusform>
            <numerusform>%Ln tjänster</numerusform>
        </translation>
    </message>
    <message>
        <source>No services yet</source>
        <translation>Inga tjänster ännu</translation>
    </message>
    <message>
        <source>A service appears as soon as a host registers for it, or you create its first host.</source>
        <translation>En tjänst finns så snart en värd registrerar sig för den, eller du skapar dess första värd.</translation>
    </message>
    <message>
        <source>The filter searches only service names. A name must contain all the words.</source>
        <translation>Bara tjänsternas namn genomsöks; varje namn måste innehålla alla orden.</translation>
    </message>
    <message>
        <source>Reading services…</source>
        <translation>Läser tjänster…</translation>
    </message>
    <message>
        <source>Services appear as soon as a node can be reached.</source>
        <translation>Tjänster visas så snart en nod svarar.</translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceModel</name>
    <message>
        <source>Service</source>
        <extracomment>Title of a column: the name of a service.</extracomment>
        <translation>Tjänst</translation>
    </message>
    <message>
        <source>Hosts</source>
        <extracomment>Title of a column: how many hosts a service has.</extracomment>
        <translation>Värdar</translation>
    </message>
    <message>
        <source>Alive</source>
        <extracomment>Title of a column: how many of a service&apos;s hosts are alive.</extracomment>
        <translation>Lever</translation>
    </message>
    <message>
        <source>Master</source>
        <extracomment>Title of a column: the host that is the master of a service.</extracomment>
        <translation>Master</translation>
    </message>
    <message>
        <source>Updated</source>
        <extracomment>Title of a column: when a host of the service was last changed.</extracomment>
        <translation>Uppdaterad</translation>
    </message>
    <message numerus="yes">
        <source>%Ln out of service</source>
        <comment>hosts</comment>
        <translation>
            <numerusform>%Ln ur drift</numerusform>
            <numerusform>%Ln ur drift</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::ServiceProblems</name>
    <message>
        <source>Show the Change</source>
        <translation>Visa ändringen</translation>
    </message>
    <message>
        <source>Unhealthy instance</source>
        <extracomment>Titles of columns: an instance, since when its health check has been failing, and why.</extracomment>
        <translation>Felande instans</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Sedan</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Orsak</translation>
    </message>
    <message>
        <source>Unhealthy instances</source>
        <translation>Felande instanser</translation>
    </message>
</context>
<context>
    <name>nesoi::ServicesPage</name>
    <message>
        <source>Hosts</source>
        <translation>Värdar</translation>
    </message>
    <message>
        <source>&amp;New Host…</source>
        <translation>&amp;Ny värd…</translation>
    </message>
    <message>
        <source>Show the Service&apos;s &amp;Web-hooks</source>
        <extracomment>The web-hooks that watch a host&apos;s service.</extracomment>
        <translation>Visa tjänstens &amp;webbhookar</translation>
    </message>
    <message>
        <source>No host selected</source>
        <translation>Ingen värd vald</translation>
    </message>
    <message>
        <source>Choose one in the list to see and edit it.</source>
        <translation>Välj en i listan för att visa och redigera den.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) selected</source>
        <translation>
            <numerusform>%Ln värd vald</numerusform>
            <numerusform>%Ln värdar valda</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln service(s) selected</source>
        <translation>
            <numerusform>%Ln tjänst vald</numerusform>
            <numerusform>%Ln tjänster valda</numerusform>
        </translation>
    </message>
    <message>
        <source>Select a single one to see its hosts.</source>
        <translation>Välj bara en för att se dess värdar.</translation>
    </message>
    <message>
        <source>No service selected</source>
        <translation>Ingen tjänst vald</translation>
    </message>
    <message>
        <source>Choose one in the list to see its hosts.</source>
        <translation>Välj en i listan för att se dess värdar.</translation>
    </message>
    <message>
        <source>New &amp;Service…</source>
        <translation>Ny &amp;tjänst…</translation>
    </message>
    <message>
        <source>Export Ser&amp;vices…</source>
        <translation>&amp;Exportera tjänster…</translation>
    </message>
    <message>
        <source>Delete Servi&amp;ce…</source>
        <translation>Ta bort t&amp;jänst…</translation>
    </message>
    <message>
        <source>Open in &amp;Browser</source>
        <extracomment>Opens the web address of a host.</extracomment>
        <translation>&amp;Öppna i webbläsaren</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Tjänster</translation>
    </message>
    <message>
        <source>E&amp;xpired Hosts (%1)</source>
        <extracomment>Shows the expired hosts of all services. %1: their number.</extracomment>
        <translation>&amp;Utgångna värdar (%1)</translation>
    </message>
    <message>
        <source>Delete All E&amp;xpired Hosts…</source>
        <translation>Ta bort a&amp;lla utgångna värdar…</translation>
    </message>
    <message>
        <source>Take Out of Service…</source>
        <extracomment>Hides the selected hosts from clients, for example to repair them.</extracomment>
        <translation>Ta ur drift…</translation>
    </message>
    <message>
        <source>Put Back in Service…</source>
        <translation>Ta i drift igen…</translation>
    </message>
    <message>
        <source>Show Form</source>
        <translation>Visa formulär</translation>
    </message>
    <message>
        <source>Hide Form</source>
        <translation>Dölj formulär</translation>
    </message>
    <message>
        <source>An instance of “nesoi run” has registered this host, and reverts your edits.</source>
        <translation>En instans av ”nesoi run” har registrerat värden och återtar dina ändringar.</translation>
    </message>
</context>
<context>
    <name>nesoi::ShortcutsDialog</name>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>Tangentbordsgenvägar</translation>
    </message>
    <message>
        <source>Close</source>
        <extracomment>Button: closes a window that only shows information.</extracomment>
        <translation>Stäng</translation>
    </message>
</context>
<context>
    <name>nesoi::Sidebar</name>
    <message>
        <source>Pages</source>
        <translation>Sidor</translation>
    </message>
    <message>
        <source>Find…  %1</source>
        <extracomment>Button that opens the command palette; %1 is a shortcut such as Ctrl+K.</extracomment>
        <translation>Sök…  %1</translation>
    </message>
    <message>
        <source>Find anything by a few letters of its name</source>
        <extracomment>Tool tip of the button that opens the command palette.</extracomment>
        <translation>Hitta vad som helst med några bokstäver ur namnet</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Sök</translation>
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
        <translation>Token ej kontrollerad</translation>
    </message>
    <message>
        <source>Not signed in</source>
        <translation>Inte inloggad</translation>
    </message>
    <message>
        <source>Anonymous</source>
        <extracomment>The console uses no token.</extracomment>
        <translation>Anonym</translation>
    </message>
    <message>
        <source>Anyone who can reach a node can read and change everything.</source>
        <translation>Alla som når en nod får läsa och ändra allt.</translation>
    </message>
    <message>
        <source>No token needed</source>
        <extracomment>The cluster needs no tokens.</extracomment>
        <translation>Ingen token behövs</translation>
    </message>
    <message>
        <source>When you sign in, you can also choose: %1</source>
        <extracomment>%1 is a list of names.</extracomment>
        <translation>När du loggar in kan du också välja: %1</translation>
    </message>
</context>
<context>
    <name>nesoi::SidebarButton</name>
    <message>
        <source>%1, %2, needs attention</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1, %2, behöver uppmärksamhet</translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln change(s) waiting for approval</source>
        <extracomment>%1 is the name of a page.</extracomment>
        <translation>
            <numerusform>%1, %Ln ändring väntar på godkännande</numerusform>
            <numerusform>%1, %Ln ändringar väntar på godkännande</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2, critical</source>
        <extracomment>Read out by screen readers. %1 is the name of a page, %2 the number beside it.</extracomment>
        <translation>%1, %2, kritiskt</translation>
    </message>
</context>
<context>
    <name>nesoi::SignInDialog</name>
    <message>
        <source>&amp;Remember the token on this computer</source>
        <translation>&amp;Kom ihåg token på den här datorn</translation>
    </message>
    <message>
        <source>Sign In to %1</source>
        <extracomment>%1 is a connection&apos;s name or an address.</extracomment>
        <translation>Logga in på %1</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your token any more. Enter another one.</source>
        <translation>Klustret godtar inte längre din token. Ange en annan.</translation>
    </message>
    <message>
        <source>Enter a token. The cluster’s administrator can create one for you.</source>
        <translation>Ange en token. Klustrets administratör kan skapa en åt dig.</translation>
    </message>
    <message>
        <source>On a node, this command prints the administrator’s token:
nesoid --cluster-key-file FILE --admin-token</source>
        <extracomment>The command stays as it is.</extracomment>
        <translation>På en nod skriver det här kommandot ut administratörens token:
nesoid --cluster-key-file FILE --admin-token</translation>
    </message>
    <message>
        <source>The token is stored in your keyring or, if there is none, as plain text in %1.</source>
        <extracomment>%1 is the name of a file.</extracomment>
        <translation>Den sparas då i din nyckelring eller, om det inte finns någon, i klartext i %1.</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>A token has no spaces or special characters. Copy only the token itself.</source>
        <translation>En token har inga blanksteg eller specialtecken. Kopiera bara själva token.</translation>
    </message>
    <message>
        <source>Checking…</source>
        <extracomment>Button, while the console tries a token.</extracomment>
        <translation>Kontrollerar…</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept this token. It may be mistyped, expired, or meant for another cluster.</source>
        <translation>Klustret godtar inte denna token. Den kan vara felskriven, ha gått ut eller vara avsedd för ett annat kluster.</translation>
    </message>
    <message>
        <source>Sign In</source>
        <translation>Logga in</translation>
    </message>
    <message>
        <source>OpenID Provider</source>
        <translation>OpenID-leverantör</translation>
    </message>
    <message>
        <source>Your sign-in has ended.</source>
        <translation>Din inloggning har upphört.</translation>
    </message>
    <message>
        <source>The cluster doesn’t accept your account. Ask an administrator for a token that trusts the issuer %1 with the audience %2.</source>
        <translation>Klustret godtar inte ditt konto. Be en administratör om en token som litar på utfärdaren %1 med målgruppen %2.</translation>
    </message>
    <message>
        <source>Your token has expired. Enter another one.</source>
        <translation>Din token har gått ut. Ange en annan.</translation>
    </message>
    <message>
        <source>&amp;Import a Context File…</source>
        <translation>Importera konte&amp;xtfil…</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusList</name>
    <message>
        <source>Critical</source>
        <translation>Kritiskt</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Varning</translation>
    </message>
    <message>
        <source>Information</source>
        <translation>Information</translation>
    </message>
    <message>
        <source>The Delete key acknowledges this warning, which ends it for all users.</source>
        <translation>Delete-tangenten kvitterar varningen, som då upphör för alla användare.</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <extracomment>Button: ends a warning that the user has dealt with.</extracomment>
        <translation>Kvittera</translation>
    </message>
    <message>
        <source>%1 or earlier</source>
        <extracomment>When a problem began. %1: a date and a time, or a text such as &quot;2 min ago&quot;.</extracomment>
        <translation>%1 eller tidigare</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusTexts</name>
    <message>
        <source>Cluster</source>
        <translation>Kluster</translation>
    </message>
    <message>
        <source>No host is usable (expired: %1, out of service: %2).</source>
        <translation>Ingen värd kan användas (utgångna: %1, ur drift: %2).</translation>
    </message>
    <message>
        <source>Start an instance, or put a host back into service.</source>
        <translation>Starta en instans eller ta en värd i drift igen.</translation>
    </message>
    <message>
        <source>down</source>
        <extracomment>State of a service that has no usable host.</extracomment>
        <translation>nere</translation>
    </message>
    <message>
        <source>The last instance of the service is gone.</source>
        <translation>Tjänstens sista instans är borta.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) expired.</source>
        <translation>
            <numerusform>%1 av %Ln värd har gått ut.</numerusform>
            <numerusform>%1 av %Ln värdar har gått ut.</numerusform>
        </translation>
    </message>
    <message>
        <source>Restart their programs, or delete the hosts that are gone for good.</source>
        <translation>Starta om deras program eller ta bort de värdar som inte finns längre.</translation>
    </message>
    <message>
        <source>See its deliveries for the cause, and check the receiver.</source>
        <translation>Se orsaken i leveranserna och kontrollera mottagaren.</translation>
    </message>
    <message>
        <source>The token expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Token gick ut %1.</translation>
    </message>
    <message>
        <source>The token expires on %1.</source>
        <translation>Token går ut %1.</translation>
    </message>
    <message>
        <source>Extend or replace the token, or delete it if it is no longer used.</source>
        <translation>Förläng eller ersätt denna token, eller ta bort den om den inte används längre.</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln instance(s) refused the current version.</source>
        <translation>
            <numerusform>%1 av %Ln instans avvisade den aktuella versionen.</numerusform>
            <numerusform>%1 av %Ln instanser avvisade den aktuella versionen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Correct the configuration, or undo the change.</source>
        <translation>Rätta konfigurationen eller ångra ändringen.</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>avvisades</translation>
    </message>
    <message numerus="yes">
        <source>An outdated version runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>En inaktuell version körs på %1 av %Ln instans.</numerusform>
            <numerusform>En inaktuell version körs på %1 av %Ln instanser.</numerusform>
        </translation>
    </message>
    <message>
        <source>See the logs of these instances.</source>
        <translation>Se loggarna för dessa instanser.</translation>
    </message>
    <message>
        <source>old version</source>
        <translation>gammal version</translation>
    </message>
    <message>
        <source>A rollout is in step %1 of %2.</source>
        <translation>En utrullning är i steg %1 av %2.</translation>
    </message>
    <message>
        <source>Follow its progress, or abort it.</source>
        <translation>Följ förloppet eller avbryt den.</translation>
    </message>
    <message>
        <source>rolling out</source>
        <translation>rullas ut</translation>
    </message>
    <message>
        <source>A rollout is waiting for approval (%1 of %2).</source>
        <translation>En utrullning väntar på godkännande (%1 av %2).</translation>
    </message>
    <message>
        <source>needs approval</source>
        <translation>att godkänna</translation>
    </message>
    <message>
        <source>A rollout is waiting to start.</source>
        <translation>En utrullning väntar på att starta.</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>väntar</translation>
    </message>
    <message>
        <source>The rollout was rolled back.</source>
        <translation>Utrullningen rullades tillbaka.</translation>
    </message>
    <message>
        <source>Fix the cause, and roll the change out again.</source>
        <translation>Åtgärda orsaken och rulla ut ändringen igen.</translation>
    </message>
    <message>
        <source>rolled back</source>
        <translation>tillbakarullad</translation>
    </message>
    <message>
        <source>Review the change in the history.</source>
        <translation>Granska ändringen i historiken.</translation>
    </message>
    <message>
        <source>emergency</source>
        <translation>nödläge</translation>
    </message>
    <message>
        <source>Check that the nodes are running and can reach each other.</source>
        <translation>Kontrollera att noderna körs och når varandra.</translation>
    </message>
    <message>
        <source>Check the free disk space and the node&apos;s log.</source>
        <translation>Kontrollera ledigt diskutrymme och nodens logg.</translation>
    </message>
    <message>
        <source>The node is dead.</source>
        <translation>Noden är död.</translation>
    </message>
    <message>
        <source>Start it again, or remove it from the cluster.</source>
        <translation>Starta den igen eller ta bort den från klustret.</translation>
    </message>
    <message>
        <source>The node has been silent for longer than usual.</source>
        <translation>Noden har varit tyst längre än vanligt.</translation>
    </message>
    <message>
        <source>The node is cut off from the majority.</source>
        <translation>Noden är avskuren från majoriteten.</translation>
    </message>
    <message>
        <source>The node may lack recent changes.</source>
        <translation>Noden kan sakna de senaste ändringarna.</translation>
    </message>
    <message>
        <source>There is no leader, so web-hooks and rollouts are paused.</source>
        <translation>Det finns ingen ledare, så webbhookar och utrullningar är pausade.</translation>
    </message>
    <message>
        <source>The node cannot write to its disk.</source>
        <translation>Noden kan inte skriva till sin disk.</translation>
    </message>
    <message>
        <source>The node&apos;s data file is damaged.</source>
        <translation>Nodens datafil är skadad.</translation>
    </message>
    <message>
        <source>Read the node&apos;s log before you stop it.</source>
        <translation>Läs nodens logg innan du stoppar den.</translation>
    </message>
    <message>
        <source>The node&apos;s disk is nearly full.</source>
        <translation>Nodens disk är nästan full.</translation>
    </message>
    <message>
        <source>The last backup has failed or is too old.</source>
        <translation>Den senaste säkerhetskopian misslyckades eller är för gammal.</translation>
    </message>
    <message>
        <source>The node uses more than 60 % of its memory.</source>
        <translation>Noden använder mer än 60 % av sitt minne.</translation>
    </message>
    <message>
        <source>The data uses more than 80 % of --max-storage.</source>
        <translation>Data upptar mer än 80 % av --max-storage.</translation>
    </message>
    <message>
        <source>Delete data, or raise the limit.</source>
        <translation>Ta bort data eller höj gränsen.</translation>
    </message>
    <message>
        <source>The node&apos;s clock is wrong.</source>
        <translation>Nodens klocka går fel.</translation>
    </message>
    <message>
        <source>Synchronize the clocks with NTP.</source>
        <translation>Synkronisera klockorna med NTP.</translation>
    </message>
    <message>
        <source>The node lacks a key that secrets are encrypted with.</source>
        <translation>Noden saknar en nyckel som hemligheter är krypterade med.</translation>
    </message>
    <message>
        <source>Give all nodes the same keys.</source>
        <translation>Ge alla noder samma nycklar.</translation>
    </message>
    <message>
        <source>The certificate expired on %1.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Certifikatet gick ut %1.</translation>
    </message>
    <message>
        <source>The certificate expires on %1.</source>
        <translation>Certifikatet går ut %1.</translation>
    </message>
    <message>
        <source>Renew the certificate.</source>
        <translation>Förnya certifikatet.</translation>
    </message>
    <message>
        <source>The nodes run different releases: %1.</source>
        <translation>Noderna kör olika versioner: %1.</translation>
    </message>
    <message>
        <source>Finish the upgrade.</source>
        <translation>Slutför uppgraderingen.</translation>
    </message>
    <message>
        <source>This voter is absent.</source>
        <translation>Den här röstande noden saknas.</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over with nesoi voters set.</source>
        <translation>Starta den eller lämna över dess röst med nesoi voters set.</translation>
    </message>
    <message>
        <source>There are too few voters, or their change is stuck.</source>
        <translation>Det finns för få röstande noder, eller så har bytet av dem fastnat.</translation>
    </message>
    <message>
        <source>Start the missing nodes, and run nesoi voters set.</source>
        <translation>Starta noderna som saknas och kör nesoi voters set.</translation>
    </message>
    <message>
        <source>The cluster is open: anyone who can reach a node can read and change everything.</source>
        <translation>Klustret är öppet: alla som når en nod får läsa och ändra allt.</translation>
    </message>
    <message>
        <source>Give the nodes a cluster key.</source>
        <translation>Ge noderna en klusternyckel.</translation>
    </message>
    <message>
        <source>All is well.</source>
        <translation>Allt är väl.</translation>
    </message>
    <message>
        <source>Waiting for the current status…</source>
        <translation>Väntar på aktuell status…</translation>
    </message>
    <message>
        <source>The status could not be read. %1</source>
        <translation>Statusen kunde inte läsas. %1</translation>
    </message>
    <message>
        <source>This node is too old to report problems. Upgrade it to release 0.3.0 or later.</source>
        <translation>Noden är för gammal för att rapportera problem. Uppgradera den till version 0.3.0 eller senare.</translation>
    </message>
    <message>
        <source>The status is incomplete. %1</source>
        <translation>Statusen är ofullständig. %1</translation>
    </message>
    <message>
        <source>Your token does not have permission to read everything.</source>
        <translation>Din token har inte behörighet att läsa allt.</translation>
    </message>
    <message>
        <source>Only the most severe entries are shown.</source>
        <translation>Bara de allvarligaste posterna visas.</translation>
    </message>
    <message>
        <source>Without a leader, the state of web-hooks is unknown.</source>
        <translation>Utan ledare är webbhookarnas tillstånd okänt.</translation>
    </message>
    <message>
        <source>A node has not reported its state.</source>
        <translation>En nod har inte rapporterat sitt tillstånd.</translation>
    </message>
    <message>
        <source>The node has left the cluster.</source>
        <translation>Noden har lämnat klustret.</translation>
    </message>
    <message>
        <source>Start it again if it is still needed.</source>
        <translation>Starta den igen om den fortfarande behövs.</translation>
    </message>
    <message>
        <source>%1 of %2 healthy</source>
        <extracomment>%1 and %2: numbers of instances of a service.</extracomment>
        <translation>%1 av %2 friska</translation>
    </message>
    <message>
        <source>Review that change, and undo it if it is the cause.</source>
        <translation>Granska ändringen och ångra den om den är orsaken.</translation>
    </message>
    <message>
        <source>If this is not intended, see the logs of its instances and the recent changes.</source>
        <translation>Om det inte är avsiktligt, se instansernas loggar och de senaste ändringarna.</translation>
    </message>
    <message>
        <source>gone</source>
        <extracomment>State of a service whose last host was deleted.</extracomment>
        <translation>borta</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln host(s) out of service.</source>
        <translation>
            <numerusform>%1 av %Ln värd ur drift.</numerusform>
            <numerusform>%1 av %Ln värdar ur drift.</numerusform>
        </translation>
    </message>
    <message>
        <source>Put them back in service when they are ready.</source>
        <translation>Ta dem i drift igen när de är klara.</translation>
    </message>
    <message>
        <source>The service is below its floor, so clients also get expired hosts (alive: %1, held: %2).</source>
        <extracomment>The floor is the smallest share of a service&apos;s hosts that must be alive.</extracomment>
        <translation>Tjänsten är under sin miniminivå, så klienter får även utgångna värdar (levande: %1, kvarhållna: %2).</translation>
    </message>
    <message>
        <source>below its floor</source>
        <translation>under miniminivån</translation>
    </message>
    <message numerus="yes">
        <source>%Ln host(s) expired because of refused tokens, such as “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>
            <numerusform>%Ln värd gick ut eftersom dess token ”%1” avvisas.</numerusform>
            <numerusform>%Ln värdar gick ut på grund av avvisade token, som ”%1”.</numerusform>
        </translation>
    </message>
    <message>
        <source>Extend or correct these tokens, or give the instances new ones.</source>
        <translation>Förläng eller rätta dessa token, eller ge instanserna nya.</translation>
    </message>
    <message>
        <source>The policy was deleted, so its rules no longer apply.</source>
        <translation>Policyn togs bort, så dess regler gäller inte längre.</translation>
    </message>
    <message>
        <source>If this is not intended, undo the deletion.</source>
        <translation>Ångra borttagningen om den inte var avsiktlig.</translation>
    </message>
    <message>
        <source>Its version of the secret “%1” was destroyed, so no new instance can start.</source>
        <translation>Dess version av hemligheten ”%1” har förstörts, så ingen ny instans kan starta.</translation>
    </message>
    <message>
        <source>Roll out another version of the secret.</source>
        <translation>Rulla ut en annan version av hemligheten.</translation>
    </message>
    <message numerus="yes">
        <source>A version that the restored backup lacks runs on %1 of %Ln instance(s).</source>
        <translation>
            <numerusform>En version som saknas i den återställda säkerhetskopian körs på %1 av %Ln instans.</numerusform>
            <numerusform>En version som saknas i den återställda säkerhetskopian körs på %1 av %Ln instanser.</numerusform>
        </translation>
    </message>
    <message>
        <source>Roll that configuration out again, because new instances cannot get it.</source>
        <translation>Rulla ut konfigurationen igen, eftersom nya instanser inte kan få den.</translation>
    </message>
    <message numerus="yes">
        <source>The application was deleted, but is still used by %Ln instance(s).</source>
        <translation>
            <numerusform>Applikationen togs bort men används ännu av %Ln instans.</numerusform>
            <numerusform>Applikationen togs bort men används ännu av %Ln instanser.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Patches are ignored by %Ln instance(s) with an older nesoi.</source>
        <translation>
            <numerusform>Patchar ignoreras av %Ln instans med äldre nesoi.</numerusform>
            <numerusform>Patchar ignoreras av %Ln instanser med äldre nesoi.</numerusform>
        </translation>
    </message>
    <message>
        <source>Upgrade nesoi on these hosts.</source>
        <translation>Uppgradera nesoi på dessa värdar.</translation>
    </message>
    <message>
        <source>The last change was reverted, because most instances had refused it.</source>
        <translation>Den senaste ändringen återtogs, eftersom de flesta instanser hade avvisat den.</translation>
    </message>
    <message>
        <source>reverted</source>
        <translation>återtagen</translation>
    </message>
    <message>
        <source>The refused version cannot be reverted automatically.</source>
        <translation>Den avvisade versionen kan inte återtas automatiskt.</translation>
    </message>
    <message>
        <source>untested</source>
        <translation>otestad</translation>
    </message>
    <message>
        <source>A proposed change could not start. %1</source>
        <extracomment>%1: English text that says why.</extracomment>
        <translation>En föreslagen ändring kunde inte starta. %1</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>inte startad</translation>
    </message>
    <message>
        <source>Your proposal was rejected.</source>
        <translation>Ditt förslag avslogs.</translation>
    </message>
    <message>
        <source>Edit the change, and propose it again.</source>
        <translation>Redigera ändringen och föreslå den igen.</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>avslaget</translation>
    </message>
    <message>
        <source>An emergency write or an urgent rollout bypassed the policy.</source>
        <translation>En nödändring eller brådskande utrullning kringgick policyn.</translation>
    </message>
    <message>
        <source>A rollout is running, or a proposal is waiting.</source>
        <translation>En utrullning pågår eller ett förslag väntar.</translation>
    </message>
    <message>
        <source>The previous version violates the schema.</source>
        <translation>Föregående version bryter mot schemat.</translation>
    </message>
    <message>
        <source>The previous version needs a secret that was destroyed.</source>
        <translation>Föregående version behöver en hemlighet som har förstörts.</translation>
    </message>
    <message>
        <source>The history does not have the previous version.</source>
        <translation>Föregående version saknas i historiken.</translation>
    </message>
    <message>
        <source>Most instances do not run the previous version.</source>
        <translation>De flesta instanser kör inte föregående version.</translation>
    </message>
    <message>
        <source>The refused version is a revert itself.</source>
        <translation>Den avvisade versionen är själv ett återtagande.</translation>
    </message>
    <message>
        <source>Another application was refused with it, and cannot be reverted.</source>
        <translation>En annan applikation avvisades samtidigt och kan inte återtas.</translation>
    </message>
    <message>
        <source>The node has no keys of a trusted issuer, so sign-ins with its JWTs fail.</source>
        <translation>Noden saknar nycklar från en betrodd utfärdare, så inloggningar med dess JWT misslyckas.</translation>
    </message>
    <message>
        <source>See the node&apos;s log for the issuer and the cause.</source>
        <translation>Utfärdaren och orsaken står i nodens logg.</translation>
    </message>
    <message>
        <source>A person other than its author must review and approve it.</source>
        <translation>Någon annan än författaren måste granska och godkänna den.</translation>
    </message>
    <message>
        <source>Host names that several instances use: %1.</source>
        <translation>Värdnamn som flera instanser använder: %1.</translation>
    </message>
    <message>
        <source>Give each instance its own name.</source>
        <translation>Ge varje instans ett eget namn.</translation>
    </message>
    <message>
        <source>Instances whose reload keeps failing: %1.</source>
        <translation>Instanser vars omladdning fortsätter att misslyckas: %1.</translation>
    </message>
    <message>
        <source>Instances that cannot render a template: %1.</source>
        <translation>Instanser som inte kan fylla i en mall: %1.</translation>
    </message>
    <message>
        <source>Instances whose file was edited or deleted outside of Nesoi: %1.</source>
        <translation>Instanser vars fil har redigerats eller tagits bort utanför Nesoi: %1.</translation>
    </message>
    <message>
        <source>Instances whose health keeps changing: %1.</source>
        <translation>Instanser vars hälsa ständigt växlar: %1.</translation>
    </message>
    <message>
        <source>Instances that are waiting for their configuration: %1.</source>
        <translation>Instanser som väntar på sin konfiguration: %1.</translation>
    </message>
    <message>
        <source>The current version failed on the first instances, so it is held back from the others.</source>
        <translation>Den aktuella versionen misslyckades på de första instanserna och hålls därför tillbaka från de övriga.</translation>
    </message>
    <message>
        <source>Hosts are missing since the restore (returned: %1, in the backup: %2).</source>
        <translation>Värdar saknas sedan återställningen (tillbaka: %1, i säkerhetskopian: %2).</translation>
    </message>
    <message>
        <source>If the tokens of the instances are newer than the backup, issue them again.</source>
        <translation>Om instansernas token är nyare än säkerhetskopian, utfärda dem igen.</translation>
    </message>
    <message>
        <source>The service has lost its master %1.</source>
        <extracomment>%1: path of a host.</extracomment>
        <translation>Tjänsten har förlorat sin master %1.</translation>
    </message>
    <message>
        <source>Bring that host back, or make another one the master.</source>
        <translation>Ta värden i drift igen, eller gör en annan till master.</translation>
    </message>
    <message>
        <source>The node&apos;s disk is slow.</source>
        <translation>Nodens disk är långsam.</translation>
    </message>
    <message>
        <source>Check the disk and what else uses it.</source>
        <translation>Kontrollera disken och vad mer som använder den.</translation>
    </message>
    <message>
        <source>A change was stored untested for some or all instances.</source>
        <translation>En ändring sparades otestad för vissa eller alla instanser.</translation>
    </message>
    <message>
        <source>The cluster was restored from a backup, so revoked tokens and destroyed secrets may be back.</source>
        <translation>Klustret återställdes från en säkerhetskopia, så återkallade token och förstörda hemligheter kan vara tillbaka.</translation>
    </message>
    <message>
        <source>Revoke, rotate or destroy them again. Then acknowledge this warning.</source>
        <translation>Återkalla, rotera eller förstör dem igen. Kvittera sedan varningen.</translation>
    </message>
    <message>
        <source>Undo the deletion of %1, or stop these instances.</source>
        <translation>Ångra borttagningen av %1 eller stoppa dessa instanser.</translation>
    </message>
    <message>
        <source>Create %1, or correct --app of these instances.</source>
        <translation>Skapa %1 eller rätta --app för dessa instanser.</translation>
    </message>
    <message>
        <source>See the logs of these instances to find out why they wait for %1.</source>
        <translation>Se i instansernas loggar varför de väntar på %1.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln delivery attempt(s) to a web-hook failed.</source>
        <translation>
            <numerusform>%Ln leveransförsök till en webbhook misslyckades.</numerusform>
            <numerusform>%Ln leveransförsök till en webbhook misslyckades.</numerusform>
        </translation>
    </message>
    <message>
        <source>The health of its instances is unknown, because this node is too old.</source>
        <translation>Instansernas hälsa är okänd, eftersom den här noden är för gammal.</translation>
    </message>
    <message>
        <source>The version had been healthy, so it gets a second trial.</source>
        <translation>Versionen hade fungerat, så den får ett andra försök.</translation>
    </message>
    <message>
        <source>No instance is in service.</source>
        <translation>Ingen instans är i drift.</translation>
    </message>
    <message>
        <source>Check the disks and the permissions on these hosts.</source>
        <translation>Kontrollera diskarna och behörigheterna på dessa värdar.</translation>
    </message>
    <message>
        <source>Check that the tokens of these instances may read the application and its secrets.</source>
        <translation>Kontrollera att instansernas token får läsa applikationen och dess hemligheter.</translation>
    </message>
    <message>
        <source>Instances have refused a recent version, and no later one has passed yet.</source>
        <translation>Instanser har avvisat en av de senaste versionerna, och ingen senare har klarat sig än.</translation>
    </message>
    <message>
        <source>None of them is in a service that counts under the policy.</source>
        <translation>Ingen av dem tillhör en tjänst som räknas enligt policyn.</translation>
    </message>
    <message>
        <source>The application does not exist, but instances use it.</source>
        <translation>Applikationen finns inte, men instanser använder den.</translation>
    </message>
    <message>
        <source>Restore a backup, or create the application again.</source>
        <translation>Återställ en säkerhetskopia eller skapa applikationen igen.</translation>
    </message>
    <message>
        <source>The instances change in turns. If this lasts, see their logs.</source>
        <translation>Instanserna byter i tur och ordning. Se deras loggar om det dröjer.</translation>
    </message>
    <message>
        <source>Check the disk and the permissions on that host, and roll the change out again.</source>
        <translation>Kontrollera disken och behörigheterna på den värden och rulla ut ändringen igen.</translation>
    </message>
    <message>
        <source>The next reload or restart discards the edit, so store it in Nesoi first. If the program rewrites its own file, use --keep-edits, or remove that file from the application if that is a folder. An edited file that has left a folder stays until you delete it.</source>
        <translation>Nästa omladdning eller omstart tar bort redigeringen, så spara den i Nesoi först. Om programmet skriver om sin egen fil, använd --keep-edits, eller ta bort filen från applikationen om den är en mapp. En redigerad fil som inte längre ingår i en mapp ligger kvar tills du tar bort den.</translation>
    </message>
    <message>
        <source>If the program is only slow to start, give the rollout a longer timeout (--timeout), or use nesoi run --start-timeout.</source>
        <extracomment>After a rollback. The words with dashes are options, and &quot;nesoi run&quot; is a command.</extracomment>
        <translation>Om programmet bara startar långsamt, ge utrullningen en längre tidsgräns (--timeout) eller använd nesoi run --start-timeout.</translation>
    </message>
    <message>
        <source>Instances that cannot write the file with the current version: %1.</source>
        <extracomment>%1: a number.</extracomment>
        <translation>Instanser som inte kan skriva filen med den aktuella versionen: %1.</translation>
    </message>
    <message>
        <source>No instance serves, because all are restarting or starting.</source>
        <translation>Ingen instans är i drift, eftersom alla startar eller startar om.</translation>
    </message>
    <message>
        <source>If this lasts, see the logs of the instances.</source>
        <translation>Se instansernas loggar om det dröjer.</translation>
    </message>
    <message>
        <source>Check the services that the instances depend on, and see their logs. Nesoi tries that change by itself, and keeps it if it helps.</source>
        <translation>Kontrollera tjänsterna som instanserna är beroende av och se instansernas loggar. Nesoi provar själv den ändringen och behåller den om den hjälper.</translation>
    </message>
    <message>
        <source>Nesoi withholds a change of %1 from failing instances.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi håller tillbaka en ändring av %1 från instanser som inte fungerar.</translation>
    </message>
    <message>
        <source>Nesoi tries a change of %1, because the earlier version does not work.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi provar en ändring av %1, eftersom den tidigare versionen inte fungerar.</translation>
    </message>
    <message>
        <source>Nesoi has returned instances to the earlier version of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi har återställt instanser till den tidigare versionen av %1.</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for new hosts in a template.</source>
        <translation>Nesoi har startat om eller laddat om instanser för nya värdar i en mall.</translation>
    </message>
    <message>
        <source>Nesoi has restarted or reloaded instances for a change of %1.</source>
        <extracomment>%1: path of an application.</extracomment>
        <translation>Nesoi har startat om eller laddat om instanser för en ändring av %1.</translation>
    </message>
    <message>
        <source>A change was overwritten by a write that had not seen it.</source>
        <translation>En ändring skrevs över av en skrivning som inte kände till den.</translation>
    </message>
    <message>
        <source>Open it in the history, and make it again. If it is not needed, acknowledge this entry.</source>
        <translation>Öppna den i historiken och gör om den. Kvittera posten om den inte behövs.</translation>
    </message>
    <message>
        <source>Nodes are running, but cannot reach each other directly: %1.</source>
        <extracomment>%1: pairs of addresses.</extracomment>
        <translation>Noder körs, men når inte varandra direkt: %1.</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between them. Allow UDP and TCP in both directions.</source>
        <translation>Kontrollera nätverket och brandväggarna mellan dem. Tillåt UDP och TCP i båda riktningarna.</translation>
    </message>
    <message>
        <source>Stored timestamps lie in the future, up to %1. Until then, further changes of these resources get wrong times, too.</source>
        <extracomment>%1: date and time.</extracomment>
        <translation>Sparade tidsstämplar ligger i framtiden, fram till %1. Till dess får även nya ändringar av dessa resurser fel tid.</translation>
    </message>
    <message>
        <source>Check the clocks of all nodes. If they are right, this ends by itself at that time.</source>
        <translation>Kontrollera klockorna på alla noder. Om de går rätt upphör detta av sig självt vid den tidpunkten.</translation>
    </message>
    <message>
        <source>The connected node sees no majority, so it may be the one that is cut off. Check the network, and whether the other nodes are running.</source>
        <translation>Den anslutna noden ser ingen majoritet, så det kan vara den som är avskuren. Kontrollera nätverket och om de andra noderna körs.</translation>
    </message>
    <message>
        <source>If it has lost its vote through nesoi voters set --force, it must stay off, or it could form a second majority. Otherwise, start it again or remove it.</source>
        <translation>Om den har förlorat sin röst genom nesoi voters set --force måste den förbli avstängd, annars kan den bilda en andra majoritet. Starta den annars igen eller ta bort den.</translation>
    </message>
    <message>
        <source>The deletion of the application was overwritten by a write that had not seen it.</source>
        <translation>Borttagningen av applikationen skrevs över av en skrivning som inte kände till den.</translation>
    </message>
    <message>
        <source>Delete the application again, or acknowledge this entry to keep it.</source>
        <translation>Ta bort applikationen igen, eller kvittera posten för att behålla den.</translation>
    </message>
    <message>
        <source>A change was overwritten by a deletion that had not seen it.</source>
        <translation>En ändring skrevs över av en borttagning som inte kände till den.</translation>
    </message>
    <message>
        <source>Restore that version from the history, or acknowledge this entry.</source>
        <translation>Återställ den versionen från historiken, eller kvittera posten.</translation>
    </message>
    <message>
        <source>Start it, or hand its vote over to another node.</source>
        <translation>Starta den eller lämna över dess röst till en annan nod.</translation>
    </message>
    <message>
        <source>The node is running, but cut off.</source>
        <translation>Noden körs men är avskuren.</translation>
    </message>
    <message>
        <source>The node is running and sees a majority, but the connected node cannot reach it.</source>
        <translation>Noden körs och ser en majoritet, men den anslutna noden når den inte.</translation>
    </message>
    <message>
        <source>Check the network and the firewalls between the nodes.</source>
        <translation>Kontrollera nätverket och brandväggarna mellan noderna.</translation>
    </message>
    <message>
        <source>Site %1 has no live instance.</source>
        <extracomment>%1: names of sites, such as data centres.</extracomment>
        <translation>Platsen %1 har ingen aktiv instans.</translation>
    </message>
    <message>
        <source>These sites have no live instance: %1.</source>
        <translation>Dessa platser har ingen aktiv instans: %1.</translation>
    </message>
    <message>
        <source>Check the machines there, and their connection to the nodes.</source>
        <translation>Kontrollera datorerna där och deras anslutning till noderna.</translation>
    </message>
    <message>
        <source>site lost</source>
        <extracomment>State of a service that has no live instance in a site, such as a data centre.</extracomment>
        <translation>plats förlorad</translation>
    </message>
    <message>
        <source>A change of %1 may be the cause.</source>
        <extracomment>%1: path of an application. %2: a text such as &quot;just now&quot; or &quot;3 min ago&quot;.</extracomment>
        <translation>En ändring av %1 kan vara orsaken.</translation>
    </message>
    <message>
        <source>%1 was changed %2.</source>
        <translation>%1 ändrades %2.</translation>
    </message>
</context>
<context>
    <name>nesoi::StatusWatch</name>
    <message>
        <source>The response of the node is invalid.</source>
        <translation>Nodens svar är ogiltigt.</translation>
    </message>
</context>
<context>
    <name>nesoi::StoreDialog</name>
    <message>
        <source>Enter a text in UTF-8 of at most 64 KiB. Encode binary data, for example with base64.</source>
        <translation>Ange en text i UTF-8 på högst 64 KiB. Koda binärdata, till exempel med base64.</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Värde</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Visa</translation>
    </message>
    <message>
        <source>From File…</source>
        <translation>Från fil…</translation>
    </message>
    <message>
        <source>You can paste several lines. A final line break is left out.</source>
        <translation>Du kan klistra in flera rader. En avslutande radbrytning utelämnas.</translation>
    </message>
    <message>
        <source>Discard what you have entered?</source>
        <translation>Vill du förkasta det du har angett?</translation>
    </message>
</context>
<context>
    <name>nesoi::SubjectField</name>
    <message>
        <source>There is no application %1 yet: the web-hook waits for it.</source>
        <translation>Det finns ingen applikation %1 ännu: webbhooken väntar på den.</translation>
    </message>
    <message>
        <source>There is no service %1 yet: the web-hook waits for it.</source>
        <translation>Det finns ingen tjänst %1 ännu: webbhooken väntar på den.</translation>
    </message>
    <message>
        <source>&amp;Watches</source>
        <extracomment>Label of a field: the application or service that a web-hook watches.</extracomment>
        <translation>&amp;Bevakar</translation>
    </message>
    <message>
        <source>A web-hook for a prefix needs release 0.6.0 on all nodes. Upgrade them, or enter one application.</source>
        <translation>En webbhook för ett prefix kräver utgåva 0.6.0 på alla noder. Uppgradera dem eller ange en enda applikation.</translation>
    </message>
    <message>
        <source>Enter /app/NAME for an application, /app/PREFIX* for several, or /srv/NAME for a service.</source>
        <extracomment>Keep &quot;/app/&quot; and &quot;/srv/&quot; as they are. NAME and PREFIX may be translated.</extracomment>
        <translation>Skriv /app/NAMN för en applikation, /app/PREFIX* för flera eller /srv/NAMN för en tjänst.</translation>
    </message>
</context>
<context>
    <name>nesoi::ThemeMenu</name>
    <message>
        <source>&amp;Follow the system</source>
        <extracomment>Uses the theme of the desktop.</extracomment>
        <translation>&amp;Följ systemet</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <extracomment>Theme with dark text on a light background.</extracomment>
        <translation>&amp;Ljust</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <extracomment>Theme with light text on a dark background.</extracomment>
        <translation>&amp;Mörkt</translation>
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
            <numerusform>och %Ln till</numerusform>
            <numerusform>och %Ln till</numerusform>
        </translation>
    </message>
    <message>
        <source>Show All</source>
        <translation>Visa alla</translation>
    </message>
</context>
<context>
    <name>nesoi::TimelineView</name>
    <message>
        <source>Undo…</source>
        <translation>Ångra…</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Återställ…</translation>
    </message>
    <message>
        <source>History</source>
        <extracomment>Title of a tab: the changes and rollouts of an application.</extracomment>
        <translation>Historik</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenForm</name>
    <message>
        <source>Path</source>
        <translation>Sökväg</translation>
    </message>
    <message>
        <source>Permission</source>
        <translation>Behörighet</translation>
    </message>
    <message>
        <source>Add Rule</source>
        <translation>Lägg till regel</translation>
    </message>
    <message>
        <source>Remove this rule</source>
        <translation>Ta bort denna regel</translation>
    </message>
    <message>
        <source>read</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>läsa</translation>
    </message>
    <message>
        <source>read and write</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>läsa och skriva</translation>
    </message>
    <message>
        <source>none</source>
        <extracomment>What a token may do at a path.</extracomment>
        <translation>ingen</translation>
    </message>
    <message>
        <source>Permissions</source>
        <extracomment>Heading of a list of rules.</extracomment>
        <translation>Behörigheter</translation>
    </message>
    <message>
        <source>A rule also applies to everything below its path. If several rules match, the one with the longest path wins.</source>
        <translation>En regel gäller även för allt under dess sökväg. Om flera regler passar avgör den längsta sökvägen.</translation>
    </message>
    <message>
        <source>Expires on</source>
        <extracomment>Check box, followed by a time.</extracomment>
        <translation>Upphör den</translation>
    </message>
    <message>
        <source>Time of expiry</source>
        <translation>Tidpunkt då den upphör</translation>
    </message>
    <message>
        <source>store (only secrets)</source>
        <extracomment>What a token may do at a path below /secrets: store new values, but read none.</extracomment>
        <translation>lagra (endast hemligheter)</translation>
    </message>
    <message>
        <source>This token also has “trust” or “quota”. The form keeps them, and the Text tab shows them.</source>
        <extracomment>Do not translate the words in quotes.</extracomment>
        <translation>Denna token har också ”trust” eller ”quota”. Formuläret behåller dem och fliken Text visar dem.</translation>
    </message>
</context>
<context>
    <name>nesoi::TokenPresetFields</name>
    <message>
        <source>Enter the full name of an existing application.</source>
        <translation>Ange hela namnet på en befintlig applikation.</translation>
    </message>
    <message>
        <source>No secrets were added. %1</source>
        <extracomment>%1: a sentence.</extracomment>
        <translation>Inga hemligheter lades till. %1</translation>
    </message>
    <message>
        <source>Instance: runs an application</source>
        <translation>Instans: kör en applikation</translation>
    </message>
    <message>
        <source>CI: changes an application</source>
        <translation>CI: ändrar en applikation</translation>
    </message>
    <message>
        <source>Reader: changes nothing</source>
        <translation>Läsare: ändrar inget</translation>
    </message>
    <message>
        <source>On call: changes all applications and services</source>
        <translation>Jour: ändrar alla applikationer och tjänster</translation>
    </message>
    <message>
        <source>Prometheus: reads metrics and hosts</source>
        <translation>Prometheus: läser mätvärden och värdar</translation>
    </message>
    <message>
        <source>Preset</source>
        <extracomment>A ready-made set of permissions for a token.</extracomment>
        <translation>Förval</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Applikation</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Tjänst</translation>
    </message>
    <message>
        <source>May read the &amp;secrets that the application uses now</source>
        <translation>Får läsa de &amp;hemligheter som applikationen använder nu</translation>
    </message>
    <message>
        <source>The console knows no application with this name. Check the spelling.</source>
        <translation>Konsolen känner inte till någon applikation med det namnet. Kontrollera stavningen.</translation>
    </message>
</context>
<context>
    <name>nesoi::TokensPage</name>
    <message>
        <source>never</source>
        <translation>aldrig</translation>
    </message>
    <message>
        <source>You use the token “%1”.</source>
        <extracomment>%1: name of a token.</extracomment>
        <translation>Du använder token ”%1”.</translation>
    </message>
    <message>
        <source>There are no tokens yet</source>
        <translation>Det finns ännu ingen token</translation>
    </message>
    <message>
        <source>Create one for each application or person. A token defines what its owner has permission to read and change.</source>
        <translation>Skapa en för varje applikation eller person. Den anger vad ägaren får läsa och ändra.</translation>
    </message>
    <message>
        <source>Tokens</source>
        <translation>Token</translation>
    </message>
    <message>
        <source>&amp;New Token…</source>
        <translation>&amp;Ny token…</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Namn</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Regler</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Upphör</translation>
    </message>
    <message>
        <source>secret revoked</source>
        <extracomment>State of a token, in place of the time at which it expires.</extracomment>
        <translation>hemlighet återkallad</translation>
    </message>
    <message>
        <source>This token cannot be used. Delete it, or save a change to get a new secret.</source>
        <translation>Ingen kan använda denna token. Ta bort den, eller spara en ändring för att få en ny hemlighet.</translation>
    </message>
    <message>
        <source>Rotate…</source>
        <translation>Rotera…</translation>
    </message>
    <message>
        <source>Rotate %1</source>
        <translation>Rotera %1</translation>
    </message>
    <message>
        <source>Overlap in minutes</source>
        <translation>Överlappning i minuter</translation>
    </message>
    <message>
        <source>The token gets a new secret. The previous one stays valid for this time, so that its users can switch. After a leak, enter 0.</source>
        <translation>Token får en ny hemlighet. Den förra gäller under denna tid, så att användarna hinner byta. Ange 0 efter en läcka.</translation>
    </message>
    <message>
        <source>Rotate</source>
        <translation>Rotera</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>utgången</translation>
    </message>
</context>
<context>
    <name>nesoi::UnsavedGuard</name>
    <message>
        <source>Unsaved Changes</source>
        <translation>Osparade ändringar</translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) were not saved. Discard them?</source>
        <translation>
            <numerusform>%n ändring har inte sparats. Vill du förkasta den?</numerusform>
            <numerusform>%n ändringar har inte sparats. Vill du förkasta dem?</numerusform>
        </translation>
    </message>
    <message>
        <source>Keep &amp;Editing</source>
        <extracomment>Button: closes this question, so that the user can save the changes.</extracomment>
        <translation>Fortsätt &amp;redigera</translation>
    </message>
    <message>
        <source>&amp;Discard Changes</source>
        <extracomment>Button: discards the unsaved changes.</extracomment>
        <translation>&amp;Förkasta ändringarna</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionDiff</name>
    <message>
        <source>The difference is not known: the history does not have the earlier version.</source>
        <translation>Skillnaden är okänd: den tidigare versionen saknas i historiken.</translation>
    </message>
    <message>
        <source>The difference is not known. %1</source>
        <translation>Skillnaden är okänd. %1</translation>
    </message>
</context>
<context>
    <name>nesoi::VersionList</name>
    <message>
        <source>Changes</source>
        <translation>Ändringar</translation>
    </message>
    <message>
        <source>The history could not be read. %1</source>
        <translation>Historiken kunde inte läsas. %1</translation>
    </message>
    <message numerus="yes">
        <source>Reading the history: %Ln change(s) so far…</source>
        <translation>
            <numerusform>Läser historiken: %Ln ändring hittills…</numerusform>
            <numerusform>Läser historiken: %Ln ändringar hittills…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Only the newest %Ln change(s) have been read.</source>
        <translation>
            <numerusform>Bara %Ln ändring har lästs in, den senaste.</numerusform>
            <numerusform>Bara de %Ln senaste ändringarna har lästs in.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln change(s).</source>
        <extracomment>%1: the number of changes that the filter leaves.</extracomment>
        <translation>
            <numerusform>%1 av %Ln ändring.</numerusform>
            <numerusform>%1 av %Ln ändringar.</numerusform>
        </translation>
    </message>
    <message>
        <source>The history has no changes here.</source>
        <translation>Historiken har inga ändringar här.</translation>
    </message>
    <message numerus="yes">
        <source>%Ln change(s).</source>
        <translation>
            <numerusform>%Ln ändring.</numerusform>
            <numerusform>%Ln ändringar.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The history has %Ln gap(s): some versions are not kept.</source>
        <translation>
            <numerusform>Historiken har %Ln lucka: vissa versioner finns inte sparade.</numerusform>
            <numerusform>Historiken har %Ln luckor: vissa versioner finns inte sparade.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln node(s) cannot be reached, and may have more changes.</source>
        <translation>
            <numerusform>%Ln nod kan inte nås och kan ha fler ändringar.</numerusform>
            <numerusform>%Ln noder kan inte nås och kan ha fler ändringar.</numerusform>
        </translation>
    </message>
    <message>
        <source>The node reports that some versions are missing.</source>
        <translation>Noden rapporterar att vissa versioner saknas.</translation>
    </message>
    <message>
        <source>This node is too old to list changed keys and rollouts.</source>
        <translation>Noden är för gammal för att lista ändrade nycklar och utrullningar.</translation>
    </message>
    <message>
        <source>Changes of hosts are left out.</source>
        <translation>Ändringar av värdar är utelämnade.</translation>
    </message>
    <message numerus="yes">
        <source>The keys of %Ln change(s) are not fully known.</source>
        <translation>
            <numerusform>Alla nycklar i %Ln ändring är inte kända.</numerusform>
            <numerusform>Alla nycklar i %Ln ändringar är inte kända.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>nesoi::VersionModel</name>
    <message>
        <source>%1, but overwritten</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. Another user changed it at the same time and won.</extracomment>
        <translation>%1, men överskriven</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Tid</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Resurs</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Ändring</translation>
    </message>
    <message>
        <source>By</source>
        <extracomment>Title of a column: who made a change.</extracomment>
        <translation>Av</translation>
    </message>
    <message>
        <source>Reason</source>
        <extracomment>Title of a column: why a change was made.</extracomment>
        <translation>Anledning</translation>
    </message>
    <message>
        <source>%1, after a gap</source>
        <extracomment>%1: what happened to a resource, such as &quot;changed&quot;. The version before is missing in the history.</extracomment>
        <translation>%1, efter en lucka</translation>
    </message>
    <message>
        <source>rollout waiting</source>
        <translation>utrullning väntar</translation>
    </message>
    <message>
        <source>rollout running</source>
        <translation>utrullning pågår</translation>
    </message>
    <message>
        <source>rollout promoted</source>
        <translation>utrullning släppt till alla</translation>
    </message>
    <message>
        <source>rollout rolled back</source>
        <translation>utrullning tillbakarullad</translation>
    </message>
    <message>
        <source>rollout aborted</source>
        <translation>utrullning avbruten</translation>
    </message>
    <message>
        <source>rollout superseded</source>
        <translation>utrullning ersatt</translation>
    </message>
    <message>
        <source>rollout rejected</source>
        <translation>utrullning avslagen</translation>
    </message>
    <message>
        <source>rollout not started</source>
        <translation>utrullning inte startad</translation>
    </message>
    <message>
        <source>stored without a trial</source>
        <translation>sparad utan prov</translation>
    </message>
    <message>
        <source>rollout, outcome unknown</source>
        <translation>utrullning, okänt resultat</translation>
    </message>
    <message>
        <source>(not known)</source>
        <extracomment>It is not known which keys a change has changed.</extracomment>
        <translation>(okända)</translation>
    </message>
    <message>
        <source>Changed keys</source>
        <translation>Ändrade nycklar</translation>
    </message>
    <message>
        <source>created</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>skapad</translation>
    </message>
    <message>
        <source>changed</source>
        <extracomment>What happened to a resource: its content was changed.</extracomment>
        <translation>ändrad</translation>
    </message>
    <message>
        <source>deleted</source>
        <extracomment>What happened to a resource.</extracomment>
        <translation>borttagen</translation>
    </message>
    <message>
        <source>expired</source>
        <extracomment>What happened to a host: its last heartbeat is too long ago.</extracomment>
        <translation>utgången</translation>
    </message>
    <message>
        <source>came back</source>
        <extracomment>What happened to a host: it had expired and sent a heartbeat again.</extracomment>
        <translation>kom tillbaka</translation>
    </message>
    <message>
        <source>reverted automatically</source>
        <extracomment>What happened to an application: the cluster has brought its previous version back.</extracomment>
        <translation>återtagen automatiskt</translation>
    </message>
    <message>
        <source>urgent rollout</source>
        <translation>brådskande utrullning</translation>
    </message>
    <message>
        <source>Version</source>
        <extracomment>Title of a column: the short name of a version of a resource, such as 3f9c2ab.</extracomment>
        <translation>Version</translation>
    </message>
    <message>
        <source>secret %1</source>
        <extracomment>Among the keys that a change has changed. %1: name of a secret.</extracomment>
        <translation>hemlighet %1</translation>
    </message>
    <message>
        <source>put back in service</source>
        <extracomment>What happened to a host.</extracomment>
        <translation>tagen i drift igen</translation>
    </message>
    <message>
        <source>taken out of service</source>
        <translation>tagen ur drift</translation>
    </message>
    <message>
        <source>after %1</source>
        <extracomment>When a proposal was rejected. Only the time of the proposal is known, which is %1.</extracomment>
        <translation>efter %1</translation>
    </message>
    <message>
        <source>Proposed by %1 on %2</source>
        <extracomment>%1: name of a user. %2: a date and a time.</extracomment>
        <translation>Föreslagen av %1 %2</translation>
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
        <translation>Filen är tom.</translation>
    </message>
    <message>
        <source>%1 (added)</source>
        <extracomment>%1: path of a file in a folder.</extracomment>
        <translation>%1 (tillagd)</translation>
    </message>
    <message>
        <source>%1 (changed)</source>
        <translation>%1 (ändrad)</translation>
    </message>
    <message>
        <source>%1 (removed)</source>
        <translation>%1 (borttagen)</translation>
    </message>
    <message>
        <source>Patch for %1: %2</source>
        <extracomment>%1: name of a host or a label. %2: such as &quot;site.conf (changed)&quot;.</extracomment>
        <translation>Patch för %1: %2</translation>
    </message>
    <message>
        <source>The patch removes this file.</source>
        <translation>Patchen tar bort den här filen.</translation>
    </message>
    <message>
        <source>Spelling of the patch for %1</source>
        <extracomment>%1: name of a host or a label.</extracomment>
        <translation>Skrivsätt i patchen för %1</translation>
    </message>
    <message>
        <source>Version of the secret %1</source>
        <extracomment>%1: name of a secret. A filter, such as &quot;url&quot;, escapes its value.</extracomment>
        <translation>Version av hemligheten %1</translation>
    </message>
    <message>
        <source>Filter for the secret %1</source>
        <translation>Filter för hemligheten %1</translation>
    </message>
    <message>
        <source>Values that differ from the file</source>
        <translation>Värden som skiljer sig från filen</translation>
    </message>
    <message>
        <source>Encoding of the file</source>
        <translation>Filens teckenkodning</translation>
    </message>
    <message>
        <source>Line break at the end</source>
        <translation>Radbrytning i slutet</translation>
    </message>
    <message>
        <source>Line breaks</source>
        <translation>Radbrytningar</translation>
    </message>
    <message>
        <source>Format of the file</source>
        <translation>Filens format</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nej</translation>
    </message>
    <message>
        <source>Other fields of the document</source>
        <translation>Andra fält i dokumentet</translation>
    </message>
</context>
<context>
    <name>nesoi::WelcomePage</name>
    <message>
        <source>Welcome to Nesoi</source>
        <translation>Välkommen till Nesoi</translation>
    </message>
    <message>
        <source>Connect to any node of your cluster. The console discovers the other nodes automatically.</source>
        <translation>Anslut till valfri nod i ditt kluster. Konsolen hittar de andra noderna automatiskt.</translation>
    </message>
    <message>
        <source>A&amp;ddress of a node</source>
        <translation>En nods a&amp;dress</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>&amp;Anslut</translation>
    </message>
    <message>
        <source>Your connections</source>
        <translation>Dina anslutningar</translation>
    </message>
    <message>
        <source>&amp;Manage connections…</source>
        <extracomment>Button: opens the list of saved connections.</extracomment>
        <translation>&amp;Hantera anslutningar…</translation>
    </message>
    <message>
        <source>No cluster yet?</source>
        <translation>Inget kluster ännu?</translation>
    </message>
    <message>
        <source>Command that starts a cluster</source>
        <translation>Kommando som startar ett kluster</translation>
    </message>
    <message>
        <source>C&amp;opy</source>
        <extracomment>Button: copies a command to the clipboard.</extracomment>
        <translation>K&amp;opiera</translation>
    </message>
    <message>
        <source>&amp;Import a context file…</source>
        <extracomment>Button: opens a file with the addresses, the CA and a token of a cluster.</extracomment>
        <translation>Importera konte&amp;xtfil…</translation>
    </message>
    <message>
        <source>The console keeps trying to connect.</source>
        <translation>Konsolen fortsätter att försöka ansluta.</translation>
    </message>
    <message>
        <source>&amp;Retry now</source>
        <extracomment>Button: connects to a cluster.</extracomment>
        <translation>&amp;Försök igen nu</translation>
    </message>
    <message>
        <source>To start a node on this computer, run this command. Then connect to 127.0.0.1:%1.</source>
        <extracomment>%1 is a port.</extracomment>
        <translation>Starta en nod på den här datorn med detta kommando. Anslut sedan till 127.0.0.1:%1.</translation>
    </message>
</context>
<context>
    <name>nesoi::WindowMenus</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Arkiv</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Vy</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <extracomment>Menu with commands that lead to other places in the program.</extracomment>
        <translation>&amp;Gå</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hjälp</translation>
    </message>
    <message>
        <source>&amp;Connections…</source>
        <translation>&amp;Anslutningar…</translation>
    </message>
    <message>
        <source>&amp;Disconnect</source>
        <translation>&amp;Koppla från</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>A&amp;vsluta</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>Zooma &amp;in</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>Zooma &amp;ut</translation>
    </message>
    <message>
        <source>&amp;Normal size</source>
        <translation>&amp;Normal storlek</translation>
    </message>
    <message>
        <source>F&amp;ind anything…</source>
        <extracomment>Opens the command palette.</extracomment>
        <translation>&amp;Sök allt…</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <extracomment>Returns to the previous place.</extracomment>
        <translation>&amp;Bakåt</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>&amp;Framåt</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>&amp;Tangentbordsgenvägar</translation>
    </message>
    <message>
        <source>&amp;About Nesoi</source>
        <translation>&amp;Om Nesoi</translation>
    </message>
    <message>
        <source>New &amp;Window</source>
        <translation>Nytt &amp;fönster</translation>
    </message>
    <message>
        <source>Co&amp;mpare With…</source>
        <extracomment>Compares the cluster with another one or with a file.</extracomment>
        <translation>&amp;Jämför med…</translation>
    </message>
    <message>
        <source>Cl&amp;ose Window</source>
        <translation>Stän&amp;g fönstret</translation>
    </message>
    <message>
        <source>Si&amp;gn Out</source>
        <translation>Logga &amp;ut</translation>
    </message>
    <message>
        <source>Use Another &amp;Token…</source>
        <translation>Använ&amp;d en annan token…</translation>
    </message>
    <message>
        <source>Sign &amp;In…</source>
        <translation>Logga in &amp;på klustret…</translation>
    </message>
    <message>
        <source>Import a Context File…</source>
        <translation>Importera en kontextfil…</translation>
    </message>
    <message>
        <source>Undo Last Change…</source>
        <extracomment>Undoes the last change that the user has sent to the cluster.</extracomment>
        <translation>Ångra senaste &amp;ändringen…</translation>
    </message>
</context>
<context>
    <name>nesoi::WriteNotice</name>
    <message>
        <source>The node has accepted the change alone, without the leader.</source>
        <translation>Noden har godtagit ändringen på egen hand, utan ledaren.</translation>
    </message>
    <message>
        <source>A change through another node may overwrite it, so check the history later.</source>
        <translation>En ändring via en annan nod kan skriva över den, så kontrollera historiken senare.</translation>
    </message>
    <message>
        <source>The node has accepted the change</source>
        <translation>Noden har godtagit ändringen</translation>
    </message>
    <message>
        <source>Saved only on a node that is cut off</source>
        <translation>Sparat bara på en avskuren nod</translation>
    </message>
</context>
</TS>
