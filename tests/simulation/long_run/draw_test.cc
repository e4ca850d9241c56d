// Seeds draw valid stories, which use every setting and every kind of event.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "simulation/long_run/story/draw_story.h"
#include "slack/features.h"
#include "slack/runtime/hooks/hooks.h"

namespace simulation::long_run {
namespace {

using nlohmann::json;
using KeyPaths = std::set<std::string>;

constexpr std::uint64_t kSeedsThatDrawEveryKey = 120;

// Collects the keys that entries have, and those that Muster would take in the same objects. Muster
// lists the latter when it refuses an unknown one.
class KeyCensus {
 public:
  void add(const json& setup) {
    for (const slack::SharedKey& shared : slack::app_hooks().shared_keys) {
      const std::string section(shared.section);
      if (section == "settings" || section == "playbooks" || !setup.contains(section)) continue;
      if (!shared.is_family()) add_entry(shared, "", setup[section]);
      for (const auto& entry : setup[section].items()) {
        if (shared.is_family()) add_entry(shared, entry.key(), entry.value());
      }
    }
  }

  KeyPaths drawn;
  KeyPaths known;

 private:
  void add_entry(const slack::SharedKey& shared, const std::string& name, const json& entry) {
    key_ = std::string(shared.key) + name;
    entry_ = slack::app_hooks().respelled(key_, entry);
    visit(entry, json::json_pointer(), std::string(shared.section));
  }

  void visit(const json& value, const json::json_pointer& at, const std::string& path) {
    for (std::size_t i = 0; value.is_array() && i < value.size(); ++i)
      visit(value[i], at / i, path);
    if (!value.is_object()) return;
    if (probed_.insert(path).second) probe(at, path);
    for (const auto& item : value.items()) {
      drawn.insert(path + '.' + item.key());
      visit(item.value(), at / item.key(), path + '.' + item.key());
    }
  }

  void probe(const json::json_pointer& at, const std::string& path) {
    json probed = entry_;
    probed[at]["zzzzzz"] = true;
    const auto valid = slack::app_hooks().validate(key_, probed.dump());
    const std::string message = valid ? "" : valid.error().message + ", ";
    const std::string start = " keys are ";
    if (!message.contains(start)) return;  // Its keys are labels or people.
    for (std::size_t from = message.find(start) + start.size(); from < message.size();) {
      const std::size_t end = message.find(", ", from);
      known.insert(path + '.' + message.substr(from, end - from));
      from = end + 2;
    }
  }

  std::string key_;
  json entry_;
  KeyPaths probed_;
};

TEST(LongRunSeeds, DrawEveryKeyThatCanAffectAPage) {
  const KeyPaths irrelevant{
      "rooms.allow_http",  // It only changes which addresses are valid.
      "schedules.name",
      "policies.name",
      "services.name",  // They are only shown.
  };
  KeyCensus census;
  for (std::uint64_t seed = 1; seed <= 2 * kSeedsThatDrawEveryKey; seed += 2)
    census.add(draw_story(seed, 24h * 30).setup);
  for (const std::string& key : census.known) {
    EXPECT_NE(census.drawn.contains(key), irrelevant.contains(key))
        << key << " must be drawn in simulation/long_run/story/draw_setup.cc, or be listed above";
  }
  EXPECT_THAT(
      census.known,
      testing::IsSupersetOf({"people.contacts.after", "teams.managers", "schedules.layers.edits",
                             "policies.steps.take_turns", "services.hours.hold_urgent",
                             "alerts.rules.private", "heartbeats.grace", "rooms.allow_http",
                             "safeguards.fallback", "maintenance.hours"}));
}

TEST(LongRunSeeds, HalfKeepTheDefaults) {
  KeyCensus census;
  for (std::uint64_t seed = 2; seed <= 40; seed += 2) {
    const json setup = draw_story(seed, 24h * 30).setup;
    EXPECT_FALSE(setup.contains("safeguards"));
    census.add(setup);
  }
  for (const char* key : {"policies.ack_timeout", "policies.steps.wait", "services.urgent"})
    EXPECT_FALSE(census.drawn.contains(key)) << key;
}

TEST(LongRunSeeds, DrawEveryFormatAndEveryEventButPeoplesCommands) {
  std::set<Verb> verbs{Verb::kSay};
  std::set<Format> formats;
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    const Story story = draw_story(seed, 24h * 30, 3);
    for (const Event& event : story.events) verbs.insert(event.verb);
    for (const auto& [name, sender] : story.senders) formats.insert(sender.format);
  }
  EXPECT_EQ(verbs.size(), static_cast<std::size_t>(Verb::kRemovePeer) + 1);
  EXPECT_EQ(formats.size(), static_cast<std::size_t>(Format::kHeartbeat) + 1);
}

}  // namespace
}  // namespace simulation::long_run
