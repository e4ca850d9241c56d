// Dates with the English names of months, whatever the locale.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

#include "crdt/base/instant.h"

namespace slack {

// "March".
[[nodiscard]] std::string_view month_name(std::chrono::month month);
// Parses "March" or "mar", and "3" or "3rd", in any case.
[[nodiscard]] std::optional<std::chrono::month_day> parse_month_day(std::string_view month,
                                                                    std::string_view day);
// "1 Mar 2026", with `separator` in place of the spaces. The day is that of UTC.
[[nodiscard]] std::string day_month_year(crdt::WallTime time, char separator);
// "1 Mar 2026 14:05:09 +0000", for mail and RSS.
[[nodiscard]] std::string rfc822_text(crdt::WallTime time);
// "Sun, 01 Mar 2026 14:05:09 GMT".
[[nodiscard]] std::string http_date(crdt::WallTime time);

}  // namespace slack
