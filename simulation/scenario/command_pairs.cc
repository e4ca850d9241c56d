#include "simulation/scenario/command_pairs.h"

#include <utility>

#include "crdt/base/bytes.h"
#include "simulation/core/random_stream.h"
#include "slack/domain/incident/grammar/verbs.h"

namespace simulation {
namespace {

// A command is one or more lines, separated by ';'. Ann gives the first of a pair, and Bob the
// second, unless the command starts with a name. "{a|b}" is a in the first, and b in the second.
struct StartingState {
  std::string_view name;
  std::string_view lines;  // Before the partition.
  std::vector<std::string_view> commands;
  std::string_view on_one_side{};  // Lines for the first command's peer, during the partition.
};

constexpr std::string_view kResolveAnyway = "/ir resolve;press Resolve anyway";

// Each verb once. The other states have each subject's remaining forms, and values that look
// unchanged.
StartingState state_for_all_verbs() {
  return {"all",
          "1> alert Down host=a\nchannel #inc-*\n1> /ir add call the vendor\n"
          "1> /ir add roll back @ann @bob\n@bob 1> /ir note it began at noon\n",
          {"/ir add {drain the queue|check the logs}",
           "/ir set 2 !{red|green}",
           "/ir edit 2: {roll forward|wait}",
           "/ir done 2",
           "/ir cancel 2",
           "/ir reopen 2",
           "/ir take 1",
           "/ir drop 2",
           "/ir assign 2 @lee",
           "/ir unassign 2 @bob",
           "/ir reassign 2 @dana",
           "/ir remove 2",
           "/ir restore 2",
           "/ir top 2",
           "/ir due 2 {tomorrow|next week}",
           "/ir ticket 2",
           "/ir service {checkout|none}",
           "/ir label region={eu|us}",
           "/ir declare --new {Slow|Stale} search",
           "/ir status {identified|monitoring}",
           "/ir update: it is {better|worse}",
           "/ir publish \"Errors\": we {look|know};press Publish",
           "/ir sev {2|3}",
           "/ir title: {Disk|Queue} is full",
           "/ir lead",
           "/ir role comms",
           "/ir call https://meet.test/{a|b}",
           "/ir note the {cache|disk} is cold",
           "/ir playbook database",
           "@ann /ir snooze {1h|2h}",
           kResolveAnyway,
           "/ir reopen",
           "/ir impact: {few|many} orders",
           "/ir previous done 1",
           "/ir started {10|20}m ago",
           "/ir edit note 1: it began at {one|two}",
           "/ir drill",
           "/ir page @lee",
           "/ir ack",
           "@ann /ir unack",
           "@ann /ir escalate",
           "@ann /ir reassign @{dana|lee}",
           "@ann /ir cancel page",
           "/ir oncall give @{dana|lee} 2h",
           "@ann /ir away today to in {2|3}d",
           "/ir alerts;press Acknowledge",
           "/ir maintenance checkout {1h|2h}",
           "/ir undo;press Undo it",
           "@ann /persona pause",
           "@ann status :{palm_tree|rotating_light}:"}};
}

std::vector<StartingState> states_of_incidents() {
  return {
      {"tasks",
       "1> /ir add call the vendor\n1> /ir add roll back @bob !red\n",
       {"/ir add {drain the queue|check the logs};/ir done 3", "/ir 2 !red", "/ir 2 !green",
        "/ir 2: roll back", "/ir 2: wait", "/ir done 2", "/ir reopen 2", "/ir assign 2 @bob",
        "/ir unassign 2 @bob", "/ir assign 2 @lee", "/ir unassign 2 @lee", "/ir reassign 2 @bob",
        "/ir top 1", "/ir top 2", "/ir declare {Slow search sev 1|Stale prices sev 3}",
        "@ann /ir undo;press Undo it"}},
      {"ended tasks",
       "1> /ir add call the vendor\n1> /ir add roll back\n1> /ir done 1\n@bob 1> /ir remove 2\n",
       {"/ir done 1", "/ir cancel 1", "/ir reopen 1", "/ir remove 2", "/ir restore 2",
        "/ir undo;press Undo it"}},
      {"open",
       "1> /ir declare Slow search sev 2 @dana\n1> /ir note it began at noon\n",
       {"/ir sev {3|2}", "/ir title: {Stale prices|Slow search}", "/ir lead {none|@dana}",
        "/ir role comms {@lee|none}", "/ir call {https://meet.test/a|none}",
        "/ir status {monitoring|investigating}", "/ir false alarm", "/ir {drill|mark as real}",
        "/ir reopen", "/ir detected {10|20}m ago", "/ir edit note 1: it began at {one|noon}",
        "/ir remove note 1", "/ir resolve;/ir declare {Lost mail|Late orders}"}},
      {"routine",
       "1> /ir declare Slow search sev 2\n1> /ir add roll back\n1> /ir label region=eu\n"
       "1> /ir due 1 tomorrow\n",
       {"/ir label region={us|eu}", "/ir label {tier=gold|type=outage}", "/ir unlabel region",
        "/ir service {checkout|none}", "/ir service checkout;/ir label type=outage",
        "/ir role comms {@lee|@dana}", "/ir due 1 {none|tomorrow}", "/ir due 1 {2|3}d",
        "/ir ticket 1", "/ir ticket all", "/ir done 1", "/ir remove 1", "/ir resolve"}},
      {"resolved",
       "1> /ir declare Slow search sev 2\n1> /ir add roll back\n1> /ir started 1h ago\n1> /ir "
       "resolve\n",
       {"/ir reopen", "/ir resolve", "/ir resolved {10|20}m ago", "/ir status monitoring",
        "/ir sev {1|3}", "/ir declare {Lost mail sev 1|Late orders sev 3}", "/ir done 1",
        "/ir add write the {report|test}", "/ir false alarm", "@ann /ir undo;press Undo it"}},
      {"next",
       "1> /ir declare Slow search\n1> /ir add roll back\n1> /ir resolve\n1> /ir declare Lost "
       "mail\n"
       "1> /ir publish \"Errors\": we look\n1> press Publish\n",
       {"/ir previous {done|reopen} 1", "/ir previous {reopen|resolve}",
        "/ir duplicate of previous", "/ir publish: we {know|wait};press Publish",
        "/ir unpublish;press Withdraw"}},
      {"one-sided alert",
       "",
       {"/ir declare Stale prices sev 3", "say @muster declare Stale prices sev 3", "/ir sev {2|3}",
        "/ir title: {Disk|Queue} is full", "/ir lead", "/ir add {drain the queue|check the logs}",
        kResolveAnyway, "@ann /ir ack", "@ann ack", "alert Down host=a"},
       "alert Down host=a\nchannel #inc-*\n"}};
}

std::vector<StartingState> states_of_people() {
  const std::vector<std::string_view> answers{"@ann /ir ack",
                                              "@ann /ir unack",
                                              "@ann /ir snooze {2h|1h}",
                                              "@ann /ir snooze off",
                                              "@ann /ir escalate to @lee",
                                              "@ann /ir cancel page",
                                              kResolveAnyway};
  return {
      {"paging",
       "1> alert Down host=a\nchannel #inc-*\n",
       {"alert Slow host=b", "alert resolved Down", "@ann /ir ack all", "@ann ack", "@ann snooze",
        "@ann escalate", "@ann /ir snooze off", kResolveAnyway}},
      {"warning",
       "1> alert warning Down host=a\nsleep 4s\n",
       {"/ir alerts;press Close", "@ann /ir ack", "@ann /ir snooze {2h|1h}",
        "@ann /ir escalate to @lee", "alert Down host=a"}},
      {"acknowledged", "1> alert Down host=a\nchannel #inc-*\n1> /ir ack\n", answers},
      {"snoozed", "1> alert Down host=a\nchannel #inc-*\n1> /ir snooze 1h\n", answers},
      {"paged by a person", "1> /ir declare Slow search\n@bob 1> /ir page checkout\n", answers},
      {"shifts",
       "1> /ir oncall swap\n1> /ir maintenance checkout 1h\n",
       {"@ann /ir oncall take 1h", "/ir oncall give @{dana|lee} {3h|2h}", "@ann /ir oncall swap",
        "@{dana|bob} /ir oncall accept", "@ann /ir oncall withdraw", "/ir maintenance checkout 2h",
        "/ir maintenance;press End it"}},
      {"away",
       "1> /ir away today to in 20d\n",
       {"@ann /ir away end", "@ann /ir away today to in {20|25}d", "@{dana|bob} /ir oncall accept",
        "@bob /ir away today to in 3d", "/ir oncall give @{dana|lee} 3h"}},
      {"personas",
       "1> status :palm_tree:\n",
       {"@ann status :rotating_light:", "@ann status clear", "@ann /persona pause",
        "@ann /persona resume", "@ann /persona add;submit emoji=:pizza: name=ann at {lunch|dinner}",
        "@ann /persona edit :palm_tree:;submit name=ann {away|(on vacation)}",
        "@ann /persona remove :palm_tree:", "@ann /persona disconnect", "@ann connect"}},
      {"paused",
       "1> status :palm_tree:\n1> /persona pause\n",
       {"@ann /persona pause", "@ann /persona resume", "@ann status :rotating_light:"}}};
}

struct PairedCommand {
  std::string name{};
  std::string lines{};
};

PairedCommand paired_command(std::string text, bool is_first, const std::string& peer) {
  for (auto open = text.find('{'); open != text.npos; open = text.find('{')) {
    const std::size_t bar = text.find('|', open);
    const std::size_t close = text.find('}', bar);
    text.replace(
        open, close + 1 - open,
        is_first ? text.substr(open + 1, bar - open - 1) : text.substr(bar + 1, close - bar - 1));
  }
  std::string user = is_first ? "@ann " : "@bob ";
  if (text.starts_with('@')) {
    user = text.substr(0, text.find(' ') + 1);
    text.erase(0, user.size());
  }
  PairedCommand command{text.substr(0, text.find(';'))};
  for (const std::string_view line : slack::incident::grammar::split(text, ';')) {
    // Not every peer asks for a confirmation, and a monitor resolves an alert only once.
    const bool may_fail = line == "press Undo it" || line == "press Resolve anyway" ||
                          line.starts_with("alert resolved");
    command.lines += crdt::concat(may_fail ? "try " : "", line.starts_with("alert") ? "" : user,
                                  peer, line, "\n");
  }
  return command;
}

CommandPair pair_from(const StartingState& state, std::size_t a, std::size_t b, bool is_noticed) {
  // The peers differ in their background work, so they take turns in being first.
  const bool is_mirrored = (a + b) % 2 == (is_noticed ? 1U : 0U);
  const std::string near = is_mirrored ? "2> " : "1> ";
  const PairedCommand first = paired_command(std::string(state.commands[a]), true, near);
  const PairedCommand second =
      paired_command(std::string(state.commands[b]), false, is_mirrored ? "1> " : "2> ");
  const std::string name = crdt::concat(
      state.name, is_noticed ? ", noticed: " : ", unnoticed: ", first.name, " | ", second.name);
  return {name, crdt::concat("# ", name, "\npeers 2\n", state.lines, "partition 1 | 2",
                             is_noticed ? "\n" : " unnoticed\n",
                             state.on_one_side.empty() ? "" : near, state.on_one_side, first.lines,
                             is_noticed ? "sleep 4s\n" : "", second.lines)};
}

}  // namespace

std::vector<CommandPair> command_pairs(std::string_view filter, std::size_t sample,
                                       std::uint64_t seed) {
  std::vector<CommandPair> pairs;
  for (const auto& states :
       {states_of_incidents(), states_of_people(), std::vector{state_for_all_verbs()}}) {
    for (const StartingState& state : states) {
      const std::size_t count = state.commands.size();
      for (std::size_t at = 0; at < 2 * count * count; ++at) {
        CommandPair pair = pair_from(state, at / 2 / count, at / 2 % count, at % 2 == 0);
        if (pair.name.contains(filter)) pairs.push_back(std::move(pair));
      }
    }
  }
  if (sample == 0 || sample >= pairs.size()) return pairs;
  RandomStream random(seed, "pairs");
  std::vector<CommandPair> chosen;
  for (std::size_t at = 0; at < pairs.size(); ++at) {
    if (random.below(pairs.size() - at) < sample - chosen.size()) chosen.push_back(pairs[at]);
  }
  return chosen;
}

}  // namespace simulation
