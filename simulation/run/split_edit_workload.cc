#include "simulation/run/split_edit_workload.h"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace simulation {
namespace {

constexpr Duration kAddedBeforeSplit = 10s;
constexpr Duration kSplitProbeWait = 5s;
// A store's size is bounded by the plan's steps, which do not count these cases.
constexpr std::size_t kSplitCasesMax = 12;
constexpr std::size_t kUnchangedCasesMax = 8;
constexpr Duration kSplitNoticedWithin = 7s;
constexpr Duration kBetweenOrderedWrites = 2s;  // More than good clocks differ.

AdminClient::Question people_question(const nlohmann::json& people) {
  return {"POST", "/apply?wait=local", {{"people", people}}};
}

AdminClient::Question person_question(const std::string& name) {
  return {"GET", "/config/incident/people/" + name, {}};
}

nlohmann::json entry_with_topics(const std::vector<std::string>& topics) {
  nlohmann::json entry;
  for (const std::string& topic : topics) entry["contacts"].push_back({{"ntfy", topic}});
  return entry;
}

}  // namespace

SplitEditWorkload::Case SplitEditWorkload::removed_contact(const std::string& id) {
  const std::string name = "owner" + id;
  const std::string route = crdt::concat("/api/v1/people/", name, "/contacts");
  const auto set = [&](bool by_operator, const std::vector<std::string>& topics) {
    const nlohmann::json entry = entry_with_topics(topics);
    return by_operator ? people_question({{name, entry}}) : Question{"PUT", route, entry};
  };
  const bool operator_removes = random_.chance(1, 2);
  const bool operator_adds = random_.chance(1, 2);
  return {.check = Check::kRemovalWins,
          .person = name,
          .entry = entry_with_topics({"desk", "stolen"}),
          .first = set(operator_removes, {"desk"}),
          .second = set(operator_adds, {"desk", "stolen", "tablet"}),
          .probe = {"GET", route, {}},
          .shown = {"desk", "tablet"},
          .hidden = "stolen"};
}

SplitEditWorkload::Case SplitEditWorkload::moved_person(const std::string& id) {
  const std::string account = "UMOVED" + id;
  const std::string former = random_.chance(1, 2) ? account : "former" + id;
  const std::string present = "present" + id;
  const nlohmann::json moved{{"slack", account}, {"operator", true}};
  nlohmann::json entry = moved;
  if (former == account) entry.erase("slack");
  nlohmann::json left = entry;
  left.merge_patch({{"deactivated", "1970-01-02T00:00:00Z"}, {"operator", nullptr}});
  return {.check = Check::kRenameKeepsChange,
          .person = former,
          .entry = entry,
          .first = people_question({{former, left}}),
          .second = people_question({{former, nullptr}, {present, moved}}),
          .probe = person_question(present),
          .shown = {account, R"("deactivated":)"},
          .hidden = R"("operator":true)"};
}

SplitEditWorkload::Case SplitEditWorkload::mailed_names(const std::string& id) {
  const std::string plain = "noc" + id;
  const std::string tag = "db" + id;
  // A recovery opens no incident, for which the alert workload would have to account.
  const auto mail = [](const std::string& to) {
    return Question{"POST", "/api/v1/alerts/email",
                    crdt::concat("To: ", to, "@example.com\r\nSubject: OK: Disk\r\n\r\n")};
  };
  nlohmann::json file = nlohmann::json::parse(
      R"({"policies": {"mailed": {"steps": [{"notify": [{"person": "U1"}]}]}}})");
  file["services"][plain]["policy"] = "mailed";
  file["services"][tag]["policy"] = "mailed";
  constexpr const char* kWarning = ": the mailbox gets mail";
  return {.check = Check::kMailedNameIsKnown,
          .first = mail(plain),
          .second = mail("alerts+" + tag),
          .probe = {"POST", "/api/v1/configuration?dry_run=true", file},
          .shown = {plain + kWarning, tag + kWarning}};
}

std::vector<SplitEditWorkload::Case> SplitEditWorkload::unchanged_writes(const std::string& id) {
  const auto named = [](const std::string& person, const char* first, const char* second) {
    const auto set = [&](const char* name) {
      return people_question({{person, {{"name", name}}}});
    };
    return Case{.check = Check::kLaterWriteCounts,
                .person = person,
                .entry = {{"name", "Original"}},
                .first = set(first),
                .second = set(second),
                .probe = person_question(person),
                .shown = {second},
                .hidden = first};
  };
  const std::string route = crdt::concat("/api/v1/people/typist", id, "/contacts");
  const std::string window = "window" + id;
  const auto declare = [&](const nlohmann::json& value) {
    return Question{"POST", "/apply?wait=local", {{"maintenance", {{window, value}}}}};
  };
  return {named("reverted" + id, "Edited", "Original"),
          named("edited" + id, "Original", "Edited"),
          {.check = Check::kLaterWriteCounts,
           .person = "typist" + id,
           .entry = entry_with_topics({"desk"}),
           .first = {"PUT", route, entry_with_topics({"dsek"})},
           .second = {"PUT", route, entry_with_topics({"desk"})},
           .probe = {"GET", route, {}},
           .shown = {"desk"},
           .hidden = "dsek"},
          {.check = Check::kLaterWriteCounts,
           .first = declare({{"match", {{"window", window}}},
                             {"hours", {{"zone", "UTC"}, {"from", "02:00"}, {"to", "04:00"}}}}),
           .second = declare(nullptr),
           .probe = {"GET", "/config/incident/maintenance/" + window, {}},
           .shown = {"there is no key"}}};
}

Time SplitEditWorkload::end_of(const Fault& fault) const {
  return std::min<Time>(fault.at + fault.lasts, context_.plan.options.length);
}

void SplitEditWorkload::for_each_split(
    const std::function<void(const Fault&, const std::vector<NodeIndex>&)>& add) {
  for (const Fault& fault : context_.plan.faults) {
    // Only these kinds block everything that the fault's nodes send to the others.
    if (fault.kind != FaultKind::kPartition && fault.kind != FaultKind::kOneWay) continue;
    std::vector<NodeIndex> others;
    for (NodeIndex node = 0; node < context_.plan.options.nodes; ++node) {
      if (!std::ranges::contains(fault.nodes, node)) others.push_back(node);
    }
    if (fault.at >= kAddedBeforeSplit && !fault.nodes.empty() && !others.empty())
      add(fault, others);
  }
}

void SplitEditWorkload::schedule() {
  if (context_.plan.options.alerts == 0) return;
  for_each_split([this](const Fault& fault, const std::vector<NodeIndex>& others) {
    if (cases_.size() >= kSplitCasesMax) return;
    const std::string id = std::to_string(cases_.size());
    for (const Case& one : {removed_contact(id), moved_person(id), mailed_names(id)}) {
      const NodeIndex cut_off = random_.pick(fault.nodes);
      const NodeIndex other = random_.pick(others);
      const Time at = 1ms + random_.between(fault.at, (fault.at + end_of(fault)) / 2);
      schedule_case(cases_.emplace_back(one), cut_off, other, fault, at);
    }
  });
  schedule_unchanged_writes();
}

void SplitEditWorkload::schedule_unchanged_writes() {
  const std::size_t count_max = cases_.size() + kUnchangedCasesMax;
  for_each_split([&](const Fault& fault, const std::vector<NodeIndex>& others) {
    const Time at = fault.at + kSplitNoticedWithin - kBetweenOrderedWrites;
    if (cases_.size() >= count_max || fault.at + kSplitNoticedWithin >= end_of(fault)) return;
    const auto sets_clocks = [&](const Fault& other) {
      return (other.kind == FaultKind::kClockStep || other.kind == FaultKind::kFarClock) &&
             other.at < end_of(fault) && end_of(other) + kAddedBeforeSplit >= fault.at;
    };
    if (std::ranges::any_of(context_.plan.faults, sets_clocks)) return;
    for (Case& one : unchanged_writes(std::to_string(cases_.size()))) {
      one.pause = kBetweenOrderedWrites;
      const NodeIndex cut_off = random_.pick(fault.nodes);
      schedule_case(cases_.emplace_back(std::move(one)), cut_off, random_.pick(others), fault, at);
    }
  });
}

void SplitEditWorkload::schedule_case(Case& one, NodeIndex cut_off, NodeIndex other,
                                      const Fault& fault, Time at) {
  std::deque<std::pair<NodeIndex, Question>> requests{{cut_off, one.first}};
  if (!one.person.empty()) {
    context_.scheduler.at(fault.at - kAddedBeforeSplit, [this, &one, other] {
      context_.admin.ask(other, people_question({{one.person, one.entry}}), [](const auto&) {});
    });
    for (const NodeIndex peer : {cut_off, other})
      requests.emplace_front(peer, person_question(one.person));
  }
  const auto second = [this, &one, other, end = end_of(fault)] {
    ask_in_turn({{other, one.second}},
                [this, &one, end] { one.is_confirmed = context_.scheduler.now() < end; });
  };
  context_.scheduler.at(at, [this, &one, requests, second] {
    ask_in_turn(requests, [this, &one, second] {
      one.pause == Duration() ? second() : void(context_.scheduler.after(one.pause, second));
    });
  });
}

void SplitEditWorkload::ask_in_turn(std::deque<std::pair<NodeIndex, Question>> requests,
                                    const std::function<void()>& then) {
  if (requests.empty()) return then();
  const auto [peer, question] = std::move(requests.front());
  requests.pop_front();
  context_.admin.ask(peer, question, [this, requests, then](const AdminClient::Response& answer) {
    if (answer.status / 100 == 2) ask_in_turn(requests, then);
  });
}

void SplitEditWorkload::check_case(const Case& one, NodeIndex peer) {
  context_.admin.ask(peer, one.probe, [this, &one, peer](const AdminClient::Response& answer) {
    // Beside its value, an entry lists the concurrent values that were merged.
    const std::string text =
        (answer.body.contains("value") ? answer.body.at("value") : answer.body).dump();
    const auto has = [&](const std::string& part) { return text.contains(part); };
    if (std::ranges::all_of(one.shown, has) && (one.hidden.empty() || !has(one.hidden))) return;
    context_.verdict.fail(
        {one.check, crdt::concat(name_of(peer), " answers ", one.probe.target, " with ", text),
         context_.scheduler.now()});
  });
}

void SplitEditWorkload::audit(const HealedCluster& healed) {
  for (const Case& one : cases_) {
    if (!context_.coverage.runs_unless(!one.is_confirmed, one.check)) continue;
    for (const NodeIndex peer : healed.peers) check_case(one, peer);
    healed.pass(kSplitProbeWait);
  }
}

}  // namespace simulation
