#include "node/demo/language/scenario.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "crdt/base/bytes.h"
#include "crdt/base/rng.h"
#include "slack/base/json/json_file.h"
#include "slack/domain/oncall/contacts/provider.h"
#include "tests/support/case_count.h"

namespace {

namespace scenarios {

using namespace node::cli;
using testing::HasSubstr;

crdt::Result<nlohmann::json> read_team(const std::string& file) {
  if (file != "team.yaml") return crdt::Error("cannot read " + file);
  return slack::parse_edited_file("people: {mei-ling: {email: mei@example.com}}");
}

std::string verdict(const std::string& text) {
  const auto scenario = parse_scenario(text, read_team);
  return scenario ? "accepted" : scenario.error().message;
}

TEST(ScenarioFile, NamesTheLineAndTheCauseOfAMistake) {
  const std::pair<std::string, std::string> cases[] = {
      {"partition 1 2 3", "change nothing"},
      {"partition 1\npartition 2 3 | 1", "change nothing"},
      {"partition 1\ncut 1 -> 2", "change nothing"},
      {"latency 1 2 0", "change nothing"},
      {"clock 1 0", "change nothing"},
      {"disk 1 full\ndisk 1 full", "change nothing"},
      {"slack down\nslack down", "change nothing"},
      {"remove peer 3\ncut 1 3", "change nothing"},
      {"kill 1\nkill 1", "down already"},
      {"kill 1\nfreeze 1", "peer 1 is down"},
      {"freeze 1\n1> /ir list", "peer 1 is frozen"},
      {"partition 1 | 2", "peer 3 is on no side"},
      {"partition 1 2 | 2 3", "named twice"},
      {"partiton 1", "try partition"},
      {"latency 1 2 140", "140ms"},
      {"kill 3\nremove peer 3", "add force"},
      {"remove peer 3\nstart 3", "was removed"},
      {"4> /ir list", "use 1 to 3"},
      {"add peer 5", "add peer 4"},
      {"wait\nbegin 03:00", "before the first step"},
      {"alert Disk resolved", "before the name"},
      {"peers 4", "once"},
      {"finally\nfinally", "once"},
      {"sleep 20d\nsleep 16d", "at most 35d"},
      {"provider twillio down", "use one of"},
      {"provider twilio", "its state"},
      {"provider twilio down\nprovider TWILIO down", "change nothing"},
      {"providers ntfy\nprovider twilio down", "no peer has twilio"},
      {"wait\nproviders ntfy", "before the first step"},
      {"site oslo down", "there is no site oslo"},
      {"site oslo 1\nsite lima 1 2", "peer 1 is at the site oslo"},
      {"site oslo 1\nsite oslo down\nstart 1", "which is down"},
      {"site oslo 1\nsite oslo down\n1> /ir list", "peer 1 is down"},
      {"heartbeat backup sleeps", "stops, fails or beats"},
      {"api /status", "a method and a path"},
      {"api POST /apply [1]", "the body"},
      {"@bob api GET /status", "name no person"},
      {"apply {people: ", "apply"},
      {"expect x", "no answer"},
      {"2> heal", "not sent to a peer"},
      {"apply other.yaml", "cannot read other.yaml"},
      {"phone mei-ling", "only ann, bob"}};
  for (const auto& [lines, cause] : cases) {
    const std::string place = "line " + std::to_string(std::ranges::count(lines, '\n') + 2) + ": ";
    EXPECT_THAT(verdict("peers 3\n" + lines), testing::AllOf(HasSubstr(place), HasSubstr(cause)));
  }
  EXPECT_THAT(verdict("peers 27\nwait"), HasSubstr("1 to 26"));
  EXPECT_THAT(verdict("peers 26\nadd peer"), HasSubstr("at most 26"));
  EXPECT_THAT(verdict("# nothing"), HasSubstr("no steps"));
}

TEST(ScenarioFile, LaterLinesKnowNewPeersAndPeople) {
  EXPECT_EQ(verdict("apply team.yaml\nadd peer\n@mei-ling 4> ack\nkill 4\nfinally\n4> /ir"),
            "accepted");
  EXPECT_EQ(verdict("apply {people: {mei: {name: 'Mei #1'}}} # why\nphone mei"), "accepted");
  EXPECT_EQ(verdict("kill 1\ntry 1> /ir\nexpect down"), "accepted");
}

TEST(ScenarioFile, RefusesARepeatedFaultWithoutALinePeers) {
  for (const char* text : {"cut 1 2\ncut 2 1", "slack down\nslack down"})
    EXPECT_THAT(verdict(text), testing::HasSubstr("change nothing")) << text;
}

// Returns what each line is and does.
std::string meaning_of(const Scenario& scenario) {
  std::string text;
  Situation now;
  for (ScenarioLine line : scenario.lines) {
    if (is_line<BlankLine>(line.parsed)) continue;
    if (const auto next = now.after(line.parsed)) now = *next;
    text +=
        crdt::concat("\n", std::to_string(line.parsed.index()), " up ", numbers_of(now.running()));
    if (const auto* to = address_in(line.parsed)) text += to->user.value_or("") + name_of(to->peer);
    if (const auto* typed = std::get_if<SlackLine>(&line.parsed)) text += typed->text;
    for (int pair = 0; pair < 16; ++pair) {
      const LinkSituation& link = now.link(pair / 4 + 1, pair % 4 + 1);
      text.append(link.is_cut ? " x" : " ") += std::to_string(link.latency.count());
    }
  }
  return text;
}

TEST(ScenarioFile, SpacingCommentsAndLineEndingsChangeNoMeaning) {
  const std::vector<std::string> steps{"partition 1 2 | 3 4",
                                       "cut 4 -> 1",
                                       "heal",
                                       "heal 1 3",
                                       "latency 1 | 2 3 40ms",
                                       "kill 2",
                                       "start 2",
                                       "freeze 3",
                                       "thaw 3",
                                       "disk 1 full",
                                       "sleep 2m",
                                       "@bob 4> /ir #3",
                                       "/ir list",
                                       "2> alert Disk a=b",
                                       "phone bob",
                                       "@lee ack",
                                       "channel #db",
                                       "provider twilio down",
                                       "provider twilio up",
                                       "site oslo 1 2",
                                       "site oslo down",
                                       "site oslo up",
                                       "2> heartbeat backup fails",
                                       "3> api PATCH /settings/retention {days: 400}",
                                       "clock 1 -5m"};
  crdt::Rng rng({});
  const auto pick = [&](const std::vector<std::string>& all) { return all[rng.below(all.size())]; };
  for (int round = 0; round < tests::case_count(100, 5'000); ++round) {
    const std::string ending = pick({"\n", "\r\n", "\r"});
    std::string plain = "peers 4\n";
    std::string typed = crdt::concat(pick({"", "\xEF\xBB\xBF"}), "PEERS\t4", ending);
    for (int count = 0; count < 8; ++count) {
      const std::string step = "try " + pick(steps);
      plain.append(step) += '\n';
      typed += pick({"", "\t", "  ", ending, "# note" + ending});
      for (const char c : step) typed += c == ' ' ? pick({" ", "\t", "   "}) : std::string(1, c);
      typed.append(pick({"", " ", "  # why > not", "\t# why"})) += ending;
    }
    ASSERT_EQ(verdict(typed), "accepted") << typed;
    ASSERT_EQ(meaning_of(*parse_scenario(typed, read_team)),
              meaning_of(parse_scenario(plain, read_team).value()))
        << typed;
  }
}

TEST(ScenarioFile, APartitionLinksExactlyThePeersOfOneSide) {
  crdt::Rng rng({});
  Situation now = Situation().after(PeersLine{kScenarioPeersMax}).value();
  for (int round = 0; round < tests::case_count(20, 1'000); ++round) {
    Sides sides{{1}, {2}, {3}};
    for (int peer = 4; peer <= now.peers; ++peer) sides[rng.below(3)].insert(peer);
    const std::string text = crdt::concat("partition ", numbers_of(sides[0]), "|",
                                          numbers_of(sides[1]), " | ", numbers_of(sides[2]));
    now = now.after(parse_demo_line(text, now).value()).value();
    for (const PeerSet& side : sides) {
      for (const int other : now.members())
        ASSERT_EQ(now.can_link(*side.rbegin(), other), side.contains(other)) << text;
    }
  }
}

TEST(ScenarioFile, NoAddressOfAnyProviderSurvivesInItsSettings) {
  nlohmann::json file;
  for (const slack::oncall::Provider& provider : slack::oncall::providers()) {
    const std::string kind(provider.name);
    if (provider.is_room) file["rooms"][kind][kind] = "https://outside.invalid/hook";
    if (!provider.is_room && kind != "slack")
      file["people"]["mei"]["contacts"].push_back({{kind, "outside"}});
  }
  const std::string contained = contain_settings(file, sample_cast(), "http://phones").file.dump();
  EXPECT_THAT(contained, testing::Not(HasSubstr("outside")));
  EXPECT_THAT(contained, testing::AllOf(HasSubstr("\"voice\":"),
                                        HasSubstr("http://phones/rooms.test/mattermost/teams")));
}

}  // namespace scenarios

}  // namespace
