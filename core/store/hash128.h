// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArrayView>
#include <QtEndian>

namespace nesoi
{

/// The finaliser of SplitMix64 (Steele, Lea and Flood, 2014): every bit of the input changes every bit of the output
/// with even odds.
constexpr quint64 mixBits(quint64 word)
{
    word += 0x9e3779b97f4a7c15;
    word = (word ^ word >> 30) * 0xbf58476d1ce4e5b9;
    word = (word ^ word >> 27) * 0x94d049bb133111eb;
    return word ^ word >> 31;
}

/// A sum of hashes: two sums are equal if the hashed items are the same. It is not keyed: it detects differences, but
/// does not resist an attacker who may write.
struct Fingerprint {
    quint64 low = 0;
    quint64 high = 0;

    bool operator==(const Fingerprint &) const = default;

    Fingerprint &operator+=(const Fingerprint &other)
    {
        low += other.low;
        high += other.high;
        return *this;
    }

    Fingerprint &operator-=(const Fingerprint &other)
    {
        low -= other.low;
        high -= other.high;
        return *this;
    }
};

/// Two chains of mixBits() that begin with different words. The same on every machine, because nodes compare the
/// results.
struct Hash128 {
    quint64 low = 0x6e65736f692d6c6f; // "nesoi-lo"
    quint64 high = 0x6e65736f692d6869; // "nesoi-hi"

    void absorb(quint64 word)
    {
        low = mixBits(low ^ word);
        high = mixBits(high ^ word);
    }

    void absorb(QByteArrayView bytes)
    {
        qsizetype at = 0;
        for (; at + 8 <= bytes.size(); at += 8)
            absorb(qFromLittleEndian<quint64>(bytes.data() + at));
        quint64 rest = 0;
        for (qsizetype i = at; i < bytes.size(); ++i)
            rest |= quint64(uchar(bytes[i])) << (8 * (i - at));
        if (at < bytes.size())
            absorb(rest);
        absorb(static_cast<quint64>(bytes.size()));
    }

    [[nodiscard]] Fingerprint result() const { return {low, high}; }
};

[[nodiscard]] inline quint64 hash64Of(QByteArrayView bytes)
{
    Hash128 hash;
    hash.absorb(bytes);
    return hash.result().low;
}

} // namespace nesoi
