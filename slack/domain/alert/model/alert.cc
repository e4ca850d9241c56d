#include "slack/domain/alert/model/alert.h"

#include "crdt/base/bytes.h"
#include "crdt/base/parse_integer.h"

namespace slack::alerts {

using std::chrono::milliseconds;

std::string FiringId::text() const {
  return crdt::to_hex(crdt::big_endian(fingerprint)) + '-' +
         std::to_string(std::chrono::floor<milliseconds>(start.time_since_epoch()).count());
}

std::optional<FiringId> FiringId::from_text(std::string_view text) {
  constexpr std::size_t kMillisDigitsMax = 15;  // Enough for the year 9999, and cannot overflow.
  if (text.size() < 18 || text.size() > 17 + kMillisDigitsMax) return std::nullopt;
  const auto fingerprint = crdt::parse_integer<std::uint64_t>(text.substr(0, 16), 16);
  const auto millis = crdt::parse_integer<std::int64_t>(text.substr(17));
  if (!fingerprint || !millis) return std::nullopt;
  return FiringId{crdt::WallTime(milliseconds(*millis)), *fingerprint};
}

}  // namespace slack::alerts
