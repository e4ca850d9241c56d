#include "slack/domain/rehearsal/copy.h"

#include <exception>

#include "slack/base/json/json_reader.h"

template <>
struct nlohmann::adl_serializer<crdt::WallTime> {
  static void to_json(json& value, crdt::WallTime time) { value = time.time_since_epoch().count(); }
  static void from_json(const json& value, crdt::WallTime& time) {
    time = crdt::WallTime(crdt::WallTime::duration(value.get<std::int64_t>()));
  }
};

template <>
struct nlohmann::adl_serializer<std::chrono::seconds> {
  static void to_json(json& value, std::chrono::seconds time) { value = time.count(); }
  static void from_json(const json& value, std::chrono::seconds& time) {
    time = std::chrono::seconds(value.get<std::int64_t>());
  }
};

namespace slack::rehearsal {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(CopiedPeer, name, site, providers)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Staffing, times, first, away, turns)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Chain, service, services, file, names, zone, delay, round,
                                   staffings)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Copy, range, peers, chains, notes)

std::string to_text(const Copy& copy) { return json_text(copy); }

crdt::Result<Copy> parse_copy(std::string_view text) {
  try {
    return nlohmann::json::parse(text).get<Copy>();
  } catch (const std::exception& error) {
    return crdt::Error(crdt::concat("the copy of the cluster cannot be read (", error.what(),
                                    "); use muster and muster-sim of the peer's release"));
  }
}

}  // namespace slack::rehearsal
