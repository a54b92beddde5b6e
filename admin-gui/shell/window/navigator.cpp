// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/window/navigator.h"

namespace nesoi
{

void Navigator::visit(const Place &place)
{
    if (m_current >= 0 && current().page == place.page && current().selection == place.selection)
        return;
    m_places.resize(m_current + 1);
    // If nothing was selected on the current page, the new place replaces it. The user need not go back there.
    const bool addsSelection = m_current >= 0 && current().page == place.page && current().selection.isEmpty();
    if (addsSelection) {
        m_places[m_current] = place;
        return;
    }
    m_places << place;
    if (m_places.size() > maxPlaces)
        m_places.removeFirst();
    m_current = m_places.size() - 1;
}

} // namespace nesoi
