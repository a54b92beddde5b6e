// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/pane/secretcover.h"

#include "editor/pane/codepane.h"
#include "editor/text/linediff.h"
#include "shell/look/controls.h"
#include "shell/look/theme.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

void SecretCover::set(CodePane &pane, const std::optional<EditorMasker> &masker)
{
    auto *cover = pane.findChild<SecretCover *>();
    cover = cover ? cover : new SecretCover(pane);
    cover->m_masker = masker;
    cover->invalidate();
}

SecretCover::SecretCover(CodePane &pane)
    : QObject(&pane)
    , m_pane(pane)
{
    pane.indicatorDefine(QsciScintilla::FullBoxIndicator, indicator);
    const auto setColour = [&pane] { pane.setIndicatorForegroundColor(Theme::current().outline, indicator); };
    setColour();
    pane.SendScintilla(QsciScintillaBase::SCI_INDICSETOUTLINEALPHA, indicator, 255);
    onEvents(pane, {QEvent::PaletteChange}, setColour);
    onEvents(*pane.viewport(), {QEvent::Paint}, [this] {
        if (std::exchange(m_isOutdated, false))
            cover();
    });
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &SecretCover::invalidate);
    connect(&pane, &QsciScintillaBase::SCN_MODIFIED, this, [this](int, int type, const char *, int size) {
        // Parsing a long text after each key would be slow. Meanwhile, the bars move with the text.
        constexpr int maxShortBytes = 16'384;
        constexpr int maxKeyBytes = 4;
        if ((type & (QsciScintillaBase::SC_MOD_INSERTTEXT | QsciScintillaBase::SC_MOD_DELETETEXT)) == 0)
            return;
        if (m_pane.length() > maxShortBytes && size <= maxKeyBytes)
            m_pause.start(500);
        else
            invalidate();
    });
}

void SecretCover::invalidate()
{
    m_isOutdated = true;
    m_pane.viewport()->update();
}

void SecretCover::cover()
{
    QByteArray text = m_masker ? m_pane.bytes() : QByteArray();
    const Lines lines = splitLines(QByteArrayView(text.data(), text.size()));
    for (const QByteArrayView line : lines) { // The placeholders of a merge would make the text invalid.
        if (line.trimmed().startsWith("<<<<<<< ") && line.trimmed().endsWith(" >>>>>>>"))
            std::fill_n(text.begin() + (line.data() - text.constData()), line.size(), ' ');
    }
    const auto masked = m_masker ? m_masker->mask(text, m_pane.format()) : EditorMasker::Outcome{{}, true};
    m_pane.SendScintilla(QsciScintillaBase::SCI_SETINDICATORCURRENT, indicator);
    if (masked.isValid) // A typing error must not uncover anything.
        m_pane.SendScintilla(QsciScintillaBase::SCI_INDICATORCLEARRANGE, 0, m_pane.length());
    const Lines maskedLines = splitLines(masked.text);
    for (size_t i = 0; i < lines.size() && i < maskedLines.size(); ++i) {
        if (lines[i] != maskedLines[i])
            coverLine(lines[i].data() - text.constData(), lines[i], maskedLines[i]);
    }
}

/// Covers all of a line that its masked form does not have.
void SecretCover::coverLine(qsizetype offset, QByteArrayView line, QByteArrayView masked)
{
    const auto fill = [&](qsizetype begin, qsizetype end) {
        const auto isSyntax = [](char c) { return QByteArrayView(" \r,{}[]").contains(c); };
        if (!std::ranges::all_of(line.sliced(begin, end - begin), isSyntax))
            m_pane.SendScintilla(QsciScintillaBase::SCI_INDICATORFILLRANGE, quintptr(offset + begin),
                                 long(end - begin));
    };
    const QByteArrayView mask(secretMask);
    const QByteArrayList parts = masked.toByteArray().replace(mask, "\n").split('\n');
    qsizetype begin = std::ranges::mismatch(line, parts.first()).in1 - line.begin();
    for (qsizetype i = 1; i + 1 < parts.size(); ++i) {
        const qsizetype found = line.indexOf(parts.at(i), begin);
        if (found < 0)
            break;
        fill(begin, found);
        begin = found + parts.at(i).size();
    }
    fill(begin, line.size() - (line.sliced(begin).endsWith(parts.last()) ? parts.last().size() : 0));
}

} // namespace nesoi
