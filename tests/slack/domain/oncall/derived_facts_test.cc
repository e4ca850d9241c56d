// What a peer has derived and kept up to date equals what it would work out from the documents.
#include <gtest/gtest.h>

#include <array>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "slack/base/ids/person_id.h"
#include "slack/domain/incident/settings/store.h"
#include "slack/domain/oncall/duties.h"
#include "slack/domain/oncall/references.h"
#include "slack/domain/oncall/teams.h"
#include "slack/domain/oncall/typed_names.h"
#include "slack/fake/context.h"
#include "slack/runtime/feature/packed.h"
#include "slack/runtime/feature/shared_config.h"
#include "slack/runtime/feature/shared_entry.h"
#include "tests/support/case_count.h"
#include "tests/support/crdt/choices.h"

namespace slack::oncall {
namespace {

using nlohmann::json;

// Entries of all families share these names.
const std::vector<std::string> kEntryNames{"a", "b", "c"};
const std::vector<std::string> kNamedPeople{"a", "b", "c", "U0000001A", "U0000002B"};

class RandomSettings {
 public:
  explicit RandomSettings(std::uint64_t seed) : choices(seed) {}

  void change(fake::Context& peer) {
    const std::string name = any(kEntryNames);
    const std::uint64_t kind = choices.below(9);
    const auto write = [&](const std::string& key, const std::string& path, std::string value) {
      EXPECT_TRUE(peer.update(key, peer.clock.wall,
                              [&](crdt::Edit& edit) { edit.write(path, std::move(value)); }));
    };
    if (kind == 7) {
      const Override shift{any({"U0000001A", PersonId::of_handle(any(kEntryNames))}),
                           peer.clock.wall, peer.clock.wall + std::chrono::hours(1)};
      return write(documents::kSchedule.key(name), "o/1", pack(shift));
    }
    if (kind == 8)
      return write(documents::kAccount.key(PersonId::of_handle(name)),
                   std::string(users::kAccountLinkPath), any({"", "U0000002B"}));
    const auto [family, value] = entry_of_kind(kind);
    EXPECT_TRUE(peer.update(users::config_key_of(family, name), peer.clock.wall,
                            [&, is_deleted = choices.percent(15)](crdt::Edit& edit) {
                              is_deleted ? delete_entry(edit) : write_entry(edit, value.dump());
                            }));
  }

  tests::SeededChoices choices;

 private:
  std::string any(const std::vector<std::string>& all) { return all[choices.below(all.size())]; }
  json people() { return json::array({any(kNamedPeople), any(kNamedPeople)}); }

  std::pair<std::string, json> entry_of_kind(std::uint64_t kind) {
    json value{{"name", any({"First line", "Second line"})}};
    if (kind == 0) {
      value.update(
          {{"email", any({"x@example.com", "Y@example.com"})}, {"operator", choices.percent(50)}});
      if (choices.percent(30)) value["slack"] = "U0000001A";
      return {std::string(kPeopleKeys), value};
    }
    if (kind == 1) {
      value.update({{"members", people()}, {"managers", people()}});
      return {std::string(kTeamKeys), value};
    }
    if (kind == 2) {
      return {history_keys_of(any(
                  {std::string(kScheduleKeys), std::string(kTeamKeys), std::string(kPolicyKeys)})),
              {{"now", any(kEntryNames)}}};
    }
    if (kind == 3) return {std::string(kPlaybookKeyPrefix), {{"tasks", {any({"Look", "Fix"})}}}};
    value["team"] = any({"a", " B", "c"});
    if (kind == 4) {
      value["layers"][0] = {
          {"start", "2026-03-02T09:00"}, {"period", "1 week"}, {"participants", people()}};
      return {std::string(kScheduleKeys), value};
    }
    if (kind == 5) {
      value["steps"][0]["notify"][0][any({"schedule", "next", "team", "person"})] =
          any(kEntryNames);
      return {std::string(kPolicyKeys), value};
    }
    value["policy"] = any(kEntryNames);
    return {std::string(kServiceKeys), value};
  }
};

json names_as_json(const KnownNames& names) {
  json all;
  for (const KnownName& name : names) all.push_back({name.key, name.shown});
  return all;
}

// Without PeerView::documents, a reader keeps nothing and has no index.
json facts_in(PeerView view, bool is_derived) {
  if (!is_derived) view.documents = nullptr;
  OnCallSetup setup(view);
  Teams teams(setup);
  json facts{{"operators", setup.people().operator_ids()},
             {"addresses", setup.people().entries_with("y@example.com")},
             {"people", names_as_json(setup.people().known_names())}};
  for (const std::string& name : kNamedPeople) {
    const std::string user = setup.people().id_of(name);
    facts["teams"][name] = {teams.with_member(user), teams.managed_by(user)};
    OnCallSetup own(view);  // Of two handles for one account, a reader takes the last it has read.
    facts["schedules"][name] = schedules_naming(own, user);
  }
  for (const std::string_view family : kPageableKeys) {
    json& own = facts[family];
    own["names"] = names_as_json(known_names(setup.reader(), family));
    for (const std::string& name : kEntryNames) {
      for (const EntryId& user : users_of(setup.reader(), {family, name}))
        own["users"][name].push_back(user.key());
    }
  }
  for (const std::string& name : kEntryNames) {
    facts["backups"][name] = setup.has_backup(name);
    facts["owned"][name] = teams.owned_by(name);
  }
  return facts;
}

json playbooks_in(fake::Context& peer) {
  json all;
  for (const auto& playbook : incident::read_playbooks(peer))
    all.push_back({playbook.name, playbook.tasks.front().text});
  return all;
}

void merge_documents(const fake::Context& from, fake::Context& into) {
  for (const auto& [key, document] : from.documents) {
    const crdt::Document own = into.copy_of(key).value();
    const crdt::Delta delta = own.delta_from(document.fragment(own.version())).value();
    ASSERT_TRUE(into.commit({{{key, delta}}, {}}));
  }
}

TEST(DerivedFacts, EqualAFreshComputationAfterAnyChangesAndMerges) {
  std::map<std::string, std::set<json>> seen;  // The values that each fact has had.
  for (std::uint64_t seed = 0; seed < tests::case_count(12U, 500U); ++seed) {
    RandomSettings random(seed);
    std::array<fake::Context, 3> peers;
    for (std::size_t i = 0; i < peers.size(); ++i) peers.at(i).self = {i + 1};
    for (int step = 0; step < 120; ++step) {
      fake::Context& peer = peers.at(random.choices.below(peers.size()));
      peer.clock.wall = crdt::WallTime(std::chrono::days(20'000) + std::chrono::seconds(step));
      if (random.choices.percent(25)) merge_documents(peers.at(random.choices.below(3)), peer);
      random.change(peer);
      if (random.choices.percent(50)) continue;
      const json facts = facts_in(view_of(peer), true);
      ASSERT_EQ(json::diff(facts, facts_in(view_of(peer), false)), json::array())
          << "seed " << seed << ", step " << step;
      fake::Context fresh;
      fresh.documents = peer.documents;
      ASSERT_EQ(playbooks_in(peer), playbooks_in(fresh)) << "seed " << seed << ", step " << step;
      for (const auto& fact : facts.items()) seen[fact.key()].insert(fact.value());
    }
  }
  for (const auto& [fact, values] : seen) EXPECT_GT(values.size(), 2) << fact;
}

}  // namespace
}  // namespace slack::oncall
