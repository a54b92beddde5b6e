# SPDX-FileCopyrightText: 2026 The Nesoi authors
# SPDX-License-Identifier: Apache-2.0

"""The images, the static client and the checksums that scripts/release has built. Needs root."""
