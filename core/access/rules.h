// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

// The former place of this header, for daemon/rest.
#include "resource/rules.h"
