#include "slack/domain/incident/model/pages.h"

#include <algorithm>
#include <set>

#include "crdt/base/parse_integer.h"
#include "crdt/document/path.h"
#include "slack/base/ids/person_id.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/model/field.h"
#include "slack/domain/incident/model/incident.h"
#include "slack/domain/incident/model/seen_flags.h"
#include "slack/domain/incident/settings/settings.h"
#include "slack/domain/incident/vocabulary/alert_source.h"
#include "slack/runtime/feature/packed.h"

namespace slack::incident {
namespace {

// Collects the leaves of one page. Concurrent values are combined in a way that pages sooner.
class PageReader {
 public:
  void add(std::string_view part, const std::string& name, const crdt::Leaf& leaf) {
    if (part == "start") {
      auto start = unpack<PageStart>(leaf.value);
      if (page_.start.target.empty() || start.at < page_.start.at) page_.start = std::move(start);
    } else if (part == "step") {
      add_step(crdt::parse_integer<std::size_t>(name).value_or(0), unpack<PageStep>(leaf.value));
    } else if (part == "sent" || part == "failed") {
      PageOutcome& kept = (part == "sent" ? page_.sent : page_.failed)[name];
      auto outcome = unpack<PageOutcome>(leaf.value);
      if (outcome.replaces(kept)) kept = std::move(outcome);
    } else if (part == "receipt") {
      page_.receipts.push_back(unpack<PageReceipt>(leaf.value));
    } else if (part == "ack") {
      page_.acknowledgements.push_back({unpack<crdt::WallTime>(leaf.value), name});
    } else if (part == "renewed") {
      page_.renewals[name] = std::max(page_.renewals[name], unpack<crdt::WallTime>(leaf.value));
    } else if (part == "earlier") {
      page_.earlier = unpack<EarlierPages>(leaf.value);
    } else if (part == "joined") {
      const auto join = unpack<PageJoin>(leaf.value);
      const auto [kept, added] = page_.joined.try_emplace(name, join);
      if (join.at < kept->second.at) kept->second = join;
    } else if (part == "moved") {
      page_.has_moved = true;
    } else if (part == "answer") {
      auto answer = unpack<Answer>(leaf.value);
      if (!page_.other_answer || page_.other_answer->at < answer.at)
        page_.other_answer = std::move(answer);
    } else if (part == "policy") {
      page_.policy = unpack<oncall::Policy>(leaf.value);
    } else if (part == "alerts") {
      page_.alerts = unpack<PageAlerts>(leaf.value);
    } else if (part == "alert") {
      add_alert(name, leaf);
    } else if (part == "over") {
      ended_.insert(name);
    } else if (part == "after") {
      page_.ended_windows.insert(name);
    } else if (part == "held") {
      auto hold = unpack<PageHold>(leaf.value);
      if (!page_.hold || page_.hold->at < hold.at) page_.hold = std::move(hold);
    } else if (part == "exhausted") {
      page_.exhausted =
          leaf.value.empty() ? time_of(leaf.timestamp) : unpack<crdt::WallTime>(leaf.value);
    } else if (part == "stopped") {
      page_.is_stopped_for_good |= leaf.value.empty();
      add_stop(leaf.value.empty() ? PageStop{time_of(leaf.timestamp)}
                                  : unpack<PageStop>(leaf.value));
    }
  }

  Page finish(const std::string& id, bool is_closed) {
    page_.id = id;
    for (auto& [number, step] : steps_) {
      if (number == page_.steps.size()) page_.steps.push_back(std::move(step));
    }
    std::erase_if(page_.joined,
                  [&](const auto& one) { return !add_to_step(one.first, one.second); });
    for (const std::string& name : ended_) page_.listed_alerts.erase(name);
    const bool has_subject =
        page_.has_alerts ? page_.alerts.count > 0 || !page_.listed_alerts.empty() : !is_closed;
    page_.stopped = page_.stopped_at || !has_subject;
    if (page_.acknowledgements.empty() && answered_elsewhere_)
      page_.acknowledgements.push_back(*answered_elsewhere_);
    return std::move(page_);
  }

 private:
  void add_alert(const std::string& name, const crdt::Leaf& leaf) {
    page_.has_alerts = true;
    if (name == kRecordedAlerts) return;
    page_.lists_alerts = true;
    const Labels labels = decode_labels(leaf.value);
    const auto [kept, added] = page_.listed_alerts.try_emplace(name, labels);
    if (!added) kept->second = common_labels(kept->second, labels);
  }

  // Returns false if the step has not reached this peer, or if another peer has begun it with them.
  bool add_to_step(const std::string& user, const PageJoin& join) {
    if (join.step >= page_.steps.size()) return false;
    std::set<std::string> people = split_names(page_.steps[join.step].people);
    const bool is_new = people.insert(user).second;
    page_.steps[join.step].people = join_names(people);
    return is_new;
  }

  void add_stop(const PageStop& stop) {
    page_.stopped_at = std::min(page_.stopped_at.value_or(stop.at), stop.at);
    if (!stop.answered_by.empty()) answered_elsewhere_ = {stop.at, stop.answered_by, true};
  }

  void add_step(std::size_t number, const PageStep& step) {
    const auto [found, added] = steps_.try_emplace(number, step);
    PageStep& kept = found->second;
    if (added) return;
    kept.at = std::min(kept.at, step.at);
    kept.wait_seconds = std::max(kept.wait_seconds, step.wait_seconds);
    kept.people = join_names(split_names(kept.people + step.people));
  }

  Page page_;
  std::map<std::size_t, PageStep> steps_;
  std::set<std::string> ended_;
  std::optional<Acknowledgement> answered_elsewhere_;
};

std::string_view take_part(std::string_view& path) {
  const std::string_view part = path.substr(0, path.find('/'));
  path.remove_prefix(std::min(part.size() + 1, path.size()));
  return part;
}

void share_acknowledgements(std::vector<Page>& pages) {
  for (Page& page : pages) {
    for (const Page& twin : pages) {
      if (page.start.answers_alone || page.start.target.empty() || !page.acknowledgements.empty())
        break;
      if (twin.start.answers_alone || twin.start.target != page.start.target ||
          twin.start.generation != page.start.generation)
        continue;
      for (const Acknowledgement& one : twin.acknowledgements) {
        if (one.at >= page.start.at) page.acknowledgements.push_back(one);
      }
    }
    std::ranges::sort(page.acknowledgements);
  }
}

// Up to release 0.6.0, a page without alerts does not name its request. An answer started the next
// page in the same change, and the pager did so when an answer's time was over.
void link_requests(std::vector<Page>& pages) {
  for (auto page = pages.begin(); page != pages.end(); ++page) {
    PageStart& start = page->start;
    if (page->has_alerts || !start.request.empty()) continue;
    start.request = page->id;
    start.requested = start.target;
    for (auto earlier = pages.begin(); earlier != page; ++earlier) {
      const std::optional<Answer> answer = earlier->latest_answer();
      if (earlier->has_alerts || !answer || earlier->start.text != start.text) continue;
      const std::optional<Answer>& other = earlier->other_answer;
      const bool is_started = other && other->by == start.by && !other->mutes() &&
                              std::chrono::abs(other->at - start.at) < std::chrono::seconds(1);
      if (!is_started && !(start.by == kPagerActor && earlier->start.target == start.target))
        continue;
      start.request = earlier->start.request;
      start.requested = earlier->start.requested;
      start.follows = is_started ? other->at : std::min(answer->at, start.at);
      page->alerts.is_handover = start.target != start.requested;
    }
  }
}

}  // namespace

crdt::WallTime Page::notified_at(std::size_t step, const std::string& user) const {
  const auto join = joined.find(user);
  return join != joined.end() && join->second.step == step ? join->second.at : steps.at(step).at;
}

const PageOutcome* Page::failure_of(const std::string& route) const {
  const auto failure = failed.find(route);
  if (failure == failed.end()) return nullptr;
  const auto accepted = sent.find(route);
  return accepted == sent.end() || failure->second.replaces(accepted->second) ? &failure->second
                                                                              : nullptr;
}

std::set<std::string> PageStep::responders() const {
  std::set<std::string> named = split_names(people);
  const auto is_room = [](const std::string& one) { return PersonId(one).is_room(); };
  if (!std::ranges::all_of(named, is_room)) std::erase_if(named, is_room);
  return named;
}

bool PageStep::is_deserted(const std::function<bool(const std::string&)>& has_left) const {
  return !people.empty() && std::ranges::all_of(responders(), has_left);
}

std::set<std::string> Page::reached() const {
  std::set<std::string> users;
  for (const auto& [route, accepted] : sent) {
    const std::string user = route.substr(0, route.find(' '));
    const auto is_its_own = [&](const PageStep& step) { return step.responders().contains(user); };
    if (failure_of(route) == nullptr && !accepted.is_beside_others &&
        (!PersonId(user).is_room() || std::ranges::any_of(steps, is_its_own))) {
      users.insert(user);
    }
  }
  return users;
}

bool Page::has_told_someone(const std::function<bool(const std::string&)>& has_left) const {
  return alerts.is_quiet && !std::ranges::all_of(reached(), has_left);
}

bool has_tried(const std::vector<Tried>& tried, std::string_view user) {
  return std::ranges::any_of(tried, [&](const Tried& some) {
    return some.people == kEveryone || has_name(some.people, user);
  });
}

std::vector<Tried> Page::tried() const {
  std::vector<Tried> all = earlier ? earlier->tried : std::vector<Tried>();
  for (const PageStep& step : steps) {
    std::set<std::string> added = split_names(step.people);
    std::erase_if(added, [&](const std::string& user) { return has_tried(all, user); });
    if (!added.empty()) all.push_back({join_names(added), step.at});
  }
  return all;
}

std::optional<Answer> Page::latest_answer() const {
  std::optional<Answer> latest = other_answer;
  for (const Acknowledgement& one : acknowledgements) {
    if (!one.is_indirect && (!latest || latest->at <= one.at))
      latest = {.at = one.at, .by = one.by};
  }
  return latest;
}

bool Page::is_snoozed(crdt::WallTime now) const {
  const std::optional<Answer> answer = latest_answer();
  return answer && answer->mutes() && now < answer->at + answer->duration;
}

std::vector<std::string> Page::people() const {
  std::set<std::string> all;
  for (const PageStep& step : steps) all.merge(split_names(step.people));
  return {all.begin(), all.end()};
}

std::string page_root(std::string_view id) {
  return crdt::concat(id.starts_with(kServicePageMark) ? kServicePagesPath : kPagesPath, "/", id);
}

std::string page_path(std::string_view id, std::string_view part, std::string_view name) {
  const std::string path = page_root(id).append("/").append(part);
  return name.empty() ? path : crdt::child_path(path, name);
}

bool has_paged_nobody(const crdt::Document& document, const Incident& incident,
                      const Settings& settings) {
  if (!incident.open() || !settings.is_urgent(incident.severity.value()) ||
      (has_had_alerts(document) && !is_alert_source(incident.declared_by))) {
    return false;
  }
  return std::ranges::none_of(read_pages(document), [](const Page& page) {
    return !page.people().empty() || page.hold || (page.steps.empty() && page.escalating());
  });
}

bool has_listed_alerts(const crdt::Document& document) {
  bool found = false;
  crdt::for_each_below(document, kPagesPath, [&](const auto&, auto, std::string_view rest) {
    take_part(rest);  // The page's id.
    found = found || (take_part(rest) == "alert" && rest != kRecordedAlerts);
  });
  return found;
}

std::vector<Page> read_pages(const crdt::Document& document) {
  std::vector<Page> pages = read_pages_and_fragments(document);
  std::erase_if(pages, [](const Page& page) { return page.start.target.empty(); });
  return pages;
}

std::vector<Page> read_pages_and_fragments(const crdt::Document& document) {
  std::map<std::string, PageReader> readers;
  const auto read = [&](const auto&, auto leaves, std::string_view rest) {
    PageReader& reader = readers[std::string(take_part(rest))];
    const std::string_view part = take_part(rest);
    for (const crdt::Leaf& leaf : leaves) reader.add(part, crdt::unescape_part(rest), leaf);
  };
  crdt::for_each_below(document, kPagesPath, read);
  crdt::for_each_below(document, kServicePagesPath, read);
  const bool is_closed =
      read_field(document, FieldId{FieldKind::kDeclared}.path()).value() != kOn ||
      read_field(document, FieldId{FieldKind::kPhase}.path()).value() == kResolved;
  std::vector<Page> pages;
  pages.reserve(readers.size());
  for (auto& [id, reader] : readers) pages.push_back(reader.finish(id, is_closed));
  std::ranges::stable_sort(pages, {}, [](const Page& page) { return page.start.at; });
  share_acknowledgements(pages);
  link_requests(pages);
  return pages;
}

}  // namespace slack::incident
