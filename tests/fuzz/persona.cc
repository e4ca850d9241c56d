// Profiles and modal submissions from Slack, one JSON value per line, down to the stored user.
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/workspace/persona/front/pair_form.h"
#include "slack/workspace/persona/model/plan.h"
#include "slack/workspace/persona/model/profile.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(persona) {
  using namespace slack::persona;
  const crdt::WallTime now{std::chrono::seconds(1'790'000'000)};
  crdt::Document document;
  while (!bytes.empty()) {
    const std::string line(bytes.substr(0, bytes.find('\n')));
    bytes.remove_prefix(std::min(line.size() + 1, bytes.size()));
    const nlohmann::json value = slack::parse_json(line).value_or(nullptr);
    const User before = read_user(document);
    User user = before;
    const bool saved =
        submit_pair_form({.private_metadata = line, .values_json = line}, user).empty();
    CHECK(saved || user.exported(true) == before.exported(true));

    Sighting sighting = read_sighting(value, user);
    sighting.time =
        change_time({.event_time = now, .signed_at = now}, value, user.history.latest().time);
    user.history.observe(std::to_string(bytes.size()), sighting, false);
    for (const auto& write : plan_profile(user, {}, now).writes) {
      if (write) user.history.record("", *write);
    }
    crdt::Edit edit(document, {1}, {}, {1});
    write_changes(before, user, edit);
    document.apply(edit.finish());

    crdt::Edit difference(document, {1}, {}, {1});
    write_changes(read_user(document), user, difference);
    CHECK(difference.empty());
  }
}
