// The one form in which Muster shows a time to people: "Mon 4 Jan 11:54". ui/format.js writes the
// same in the console.
//
// Text that is stored, or that has several readers, holds the result of absolute_time(). Each
// output passes such text through with_reader_times().
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"
#include "crdt/base/result.h"

namespace slack {

// The offset of a time zone from UTC at an instant.
using OffsetAt = std::function<std::chrono::seconds(crdt::WallTime)>;
// Returns the offset from UTC of an IANA time zone, or nothing for an unknown name.
using ZoneLookup =
    std::function<std::optional<std::chrono::seconds>(const std::string& zone, crdt::WallTime)>;

struct ReaderClock {
  std::optional<crdt::WallTime> now{};  // Without it, every time has its year.
  OffsetAt offset{};                    // Empty for UTC.
  // "UTC", "UTC+10" or "Europe/Berlin". Empty if the reader can assume the zone.
  std::string zone = "UTC";
};

enum class TimePrecision { kMinutes, kSeconds };

// "Mon 4 Jan 2027", or "Mon 4 Jan" if that is in `this_year`.
[[nodiscard]] std::string shown_day(std::chrono::sys_days day,
                                    std::optional<std::chrono::year> this_year = {});
// "Mon 4 Jan 11:54", "Mon 4 Jan 2027 11:54 UTC" or "Mon 4 Jan 11:54:09 (Europe/Berlin)".
[[nodiscard]] std::string shown_time(crdt::WallTime time, const ReaderClock& reader,
                                     TimePrecision precision = TimePrecision::kMinutes);
// "Mon 4 Jan 2027 10:54 UTC", for a reader who is not known yet.
[[nodiscard]] std::string absolute_time(crdt::WallTime time,
                                        TimePrecision precision = TimePrecision::kMinutes);

// Replaces each result of absolute_time() in `text` with that of `write`.
[[nodiscard]] std::string rewrite_times(
    std::string_view text, const std::function<std::string(crdt::WallTime, TimePrecision)>& write);
[[nodiscard]] std::string with_reader_times(std::string_view text, const ReaderClock& reader);

// The parts of a typed result of shown_day() or shown_time().
struct ShownTime {
  std::optional<std::chrono::weekday> weekday{};
  std::chrono::month_day day{};
  std::optional<std::chrono::year> year{};
  std::optional<std::chrono::seconds> clock{};  // Since midnight.
  TimePrecision precision = TimePrecision::kMinutes;
  std::string zone{};  // As in ReaderClock.
};

// Accepts any bytes. Ignores case and commas, and also takes "Monday, January 4th at 9:05".
[[nodiscard]] std::optional<ShownTime> parse_shown_time(std::string_view text);
// Takes a ReaderClock::zone. The result is empty if it is unknown.
[[nodiscard]] OffsetAt offset_of_zone(const std::string& zone, const ZoneLookup& zones);
// Returns the instant at which a clock shows `local`, which is given as if it were UTC.
[[nodiscard]] crdt::WallTime instant_of(crdt::WallTime local, const OffsetAt& offset);

enum class Tense { kPast, kFuture };

// What `time` leaves out is the reader's: midnight and the zone. The year is this one if the
// weekday fits it, and otherwise follows `tense`. Fails for a wrong weekday or an unknown zone.
// REQUIRES reader.now.
[[nodiscard]] crdt::Result<crdt::WallTime> instant_of(const ShownTime& time,
                                                      const ReaderClock& reader,
                                                      const ZoneLookup& zones, Tense tense);

}  // namespace slack
