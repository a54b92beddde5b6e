// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "settingsfile.h"

#include <QUrl>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Parses what follows the equals sign of an entry. Double quotes and backslashes can extend it over several lines.
class SettingsValueParser
{
public:
    SettingsValueParser(QStringView text, SettingsEntry &entry)
        : m_rest(text)
        , m_entry(entry)
    {
    }

    /// Sets the values and the warning of the entry. Returns the text after them.
    QStringView parse()
    {
        skipBlanks();
        while (!m_rest.isEmpty() && (m_isInQuotes || (m_rest.front() != u'\n' && m_rest.front() != u';'))) {
            const QChar c = next();
            if (c == u'\\') {
                parseEscape();
                m_escapedSize = m_value.size();
            } else if (c == u'"') {
                m_hasQuotes = true;
                m_isInQuotes = !m_isInQuotes;
                skipBlanks();
            } else if (c == u',' && !m_isInQuotes) {
                finishValue();
                skipBlanks();
            } else {
                checkCharacter(c);
                m_value += c;
            }
        }
        finishValue();
        return m_rest;
    }

private:
    static bool isBlank(QChar c) { return c == u' ' || c == u'\t'; }

    QChar next() { return std::exchange(m_rest, m_rest.sliced(1)).front(); }

    void skipBlanks()
    {
        while (!m_isInQuotes && !m_rest.isEmpty() && isBlank(m_rest.front()))
            next();
    }

    void warn(const QString &text)
    {
        if (m_entry.warning.isEmpty())
            m_entry.warning = text;
    }

    void checkCharacter(QChar c)
    {
        if (c == u'\n')
            warn(u"A double quote is not closed on this line, so the value includes the next lines."_s);
        else if (c == QChar::ReplacementCharacter)
            warn(u"The value has a character in an unknown encoding. Save the file as UTF-8."_s);
        else if (m_isInQuotes)
            return;
        else if (c == u'#')
            warn(u"The # is part of the value. Begin a comment with a semicolon, or put the value in double quotes."_s);
        else if (m_value.isEmpty() && QStringView(u"'‘“„").contains(c))
            warn(u"The quote %1 is part of the value. Use plain double quotes."_s.arg(c));
        else if ((c.isSpace() && !isBlank(c)) || c.category() == QChar::Other_Format)
            warn(u"The value has an invisible character, such as a no-break space. Type it again."_s);
    }

    /// Parses what follows a backslash: an escape sequence of C. Any other character is dropped, also a line end.
    void parseEscape()
    {
        constexpr QStringView letters = u"abfnrtv\"?'\\";
        constexpr QStringView meanings = u"\a\b\f\n\r\t\v\"?'\\";
        if (m_rest.isEmpty())
            return;
        if (!QStringView(u"\n\"'\\").contains(m_rest.front()))
            warn(uR"(A backslash begins an escape sequence, such as \t for a tab. Write \\ for a backslash.)"_s);
        if (parseCharacterCode(u"01234567"))
            return;
        const QChar c = next();
        if (c == u'x')
            parseCharacterCode(u"0123456789abcdef");
        else if (letters.contains(c))
            m_value += meanings[letters.indexOf(c)];
        else if (c.isHighSurrogate() && !m_rest.isEmpty()) // QSettings drops only the first byte of a character.
            m_value += QString::fromUtf8((QString(c) + next()).toUtf8().mid(1));
        else
            m_value += QString::fromUtf8(QString(c).toUtf8().mid(1));
    }

    /// Appends the character whose number follows. Returns false if no digit follows.
    bool parseCharacterCode(QStringView digits)
    {
        const auto hasDigit = [&] { return !m_rest.isEmpty() && digits.contains(m_rest.front().toLower()); };
        if (!hasDigit())
            return false;
        char16_t code = 0;
        while (hasDigit())
            code = static_cast<char16_t>(code * digits.size() + digits.indexOf(next().toLower()));
        m_value += QChar(code);
        return true;
    }

    void finishValue()
    {
        while (!m_hasQuotes && m_value.size() > m_escapedSize && isBlank(m_value.back()))
            m_value.chop(1);
        // QSettings writes these forms: for a leading @, for an empty list, and for some strings.
        if (m_value.startsWith("@@"_L1))
            m_value.remove(0, 1);
        else if (m_value == "@Invalid()"_L1)
            m_value.clear();
        else if (m_value.startsWith("@String("_L1) && m_value.endsWith(u')'))
            m_value = m_value.sliced(8).chopped(1);
        m_entry.values << std::exchange(m_value, {});
        m_escapedSize = 0;
        m_hasQuotes = false;
    }

    QStringView m_rest;
    SettingsEntry &m_entry;
    QString m_value;
    qsizetype m_escapedSize = 0; ///< Size of the value after its last escape sequence. This part is never trimmed.
    bool m_isInQuotes = false;
    bool m_hasQuotes = false;
};

/// Returns the name of a key or a section.
QString parseSettingsName(QStringView text)
{
    return QUrl::fromPercentEncoding(text.trimmed().toUtf8()).replace(u'\\', u'/');
}

/// Returns the text before a character, or all of it.
QStringView textBefore(QStringView text, QChar end)
{
    return {text.begin(), std::find(text.begin(), text.end(), end)};
}

} // namespace

Result<QList<SettingsEntry>, int> parseSettingsFile(QStringView text)
{
    QList<SettingsEntry> entries;
    QString prefix;
    for (int number = 1; !text.isEmpty(); ++number) {
        const QStringView line = textBefore(textBefore(text, u'\n'), u';').trimmed();
        if (line.startsWith(u'[')) {
            if (!line.contains(u']'))
                return number;
            const QString section = parseSettingsName(textBefore(line.sliced(1), u']'));
            prefix = section.compare("general"_L1, Qt::CaseInsensitive) == 0 ? QString() : section + u'/';
        } else if (!line.isEmpty() && !line.startsWith(u'#')) {
            if (!line.contains(u'='))
                return number;
            const QStringView key = textBefore(text, u'=');
            entries.append({.line = number, .key = prefix + parseSettingsName(key), .values = {}, .warning = {}});
            const QStringView rest = SettingsValueParser(text.sliced(key.size() + 1), entries.last()).parse();
            number += static_cast<int>(text.chopped(rest.size()).count(u'\n'));
            text = rest;
        }
        text = text.mid(textBefore(text, u'\n').size() + 1);
    }
    return entries;
}

} // namespace nesoi
