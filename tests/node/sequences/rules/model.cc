#include "tests/node/sequences/rules/model.h"

#include <algorithm>
#include <array>
#include <utility>

namespace tests::sequences {
namespace {

// At this pace, no contact gets the five messages in a minute after which Muster slows down.
constexpr Time kEventTakes = 15s;
// Two events fit between a wait and its threshold.
constexpr Time kJustBefore = 25s;
// No event is this close to a threshold, so their order is never in doubt.
constexpr Time kClearance = 6s;

}  // namespace

Model::Model(const Setup& setup) : world_{setup}, lives_{{kDisk, "shop"}, {kQueue, "shop"}} {
  if (setup.has_two_policies) lives_.emplace_back(kDisk, "database");
}

bool Model::apply(const Event& event) {
  world_.expected.clear();
  world_.rules = {{Time::min(), world_.rule_at(kNever)}};
  still_ringing_.clear();
  const bool is_wait = event.verb == Verb::kWaitUntilBefore || event.verb == Verb::kWaitUntilAfter;
  if (!(is_wait ? wait(event) : act(event))) return false;
  run();
  if (!is_wait) pass_until(world_.now + kEventTakes);
  for (auto next = thresholds(); !next.empty() && next.begin()->first < world_.now + kClearance;
       next = thresholds())
    pass_until(next.begin()->first);
  return true;
}

bool Model::act(const Event& event) {
  if (world_.rota.deactivated.contains(event.who)) return false;
  if (page_) return page_->obey(world_, event);
  switch (event.verb) {
    case Verb::kReport:
      return report(event);
    case Verb::kGoAway:
    case Verb::kComeBack:
    case Verb::kTakeShift:
    case Verb::kLeave:
      world_.follow(2);
      return world_.rota.change(event);
    case Verb::kPage:
      page_.emplace(world_, event);
      return true;
    case Verb::kWork:
      return work(event);
    case Verb::kResolve:
    case Verb::kResolveAndConfirm:
      return resolve(event);
    case Verb::kReopen:
      return false;
    case Verb::kCut:
      at_cut_ = lives_;
      return true;
    case Verb::kHeal:
      at_cut_.clear();
      world_.follow(4);
      return true;
    default:
      return event.where == Where::kOnAlert ? answer_alert(event) : answer_own_pages(event);
  }
}

bool Model::report(const Event& event) {
  if (event.alert == kDisk && event.severity == Severity::kCritical) has_incident_ = true;
  return std::ranges::all_of(lives_, [&](AlertLife& life) {
    return life.alert() != event.alert || life.report(world_, event);
  });
}

// Rule 4 across a partition. The later answer decides. One that rings does what it did where its
// author gave it. An `unack` that changed nothing there still ends a hold, and a repeated `ack`
// still undoes a snooze or an `unack`.
bool Model::answer_alert(const Event& event) {
  if (!is_cut()) return lives_[0].answer(world_, event);
  const auto is_snooze = [](Verb verb) { return verb == Verb::kSnooze || verb == Verb::kCancel; };
  const Verb earlier = std::exchange(crossed_, event.verb);
  AlertLife seen = at_cut_[0];
  const bool has_effect = seen.answer(world_, event);
  if (event.verb == Verb::kAck || is_snooze(event.verb)) {
    if (has_effect || is_snooze(earlier) || earlier == Verb::kUnack)
      lives_[0].answer(world_, event);
  } else if (has_effect) {
    lives_[0] = seen;
  } else if (event.verb == Verb::kUnack) {
    lives_[0].answer(world_, event);
  } else {
    return false;
  }
  return true;
}

// --- Rule 8: a command acts on the pages sent to you. ---

// In an incident that has paged you, it acts on those. Elsewhere, it acts on all of them.
bool Model::answer_own_pages(const Event& event) {
  const bool is_in_incident = event.where == Where::kInIncident;
  // The rules do not say whether a page that you have escalated is still yours.
  if ((is_in_incident && !has_incident_) || escalators_.contains(event.who)) return false;
  if (event.verb == Verb::kEscalate) escalators_.insert(event.who);
  std::vector<AlertLife*> own;
  for (AlertLife& life : lives_) {
    if (life.has_paged(event.who) && (!is_in_incident || life.alert() == kDisk))
      own.push_back(&life);
  }
  if (own.empty()) return is_in_incident && answer_for_others(event);

  // If nothing rings in an incident, an `ack` there can also take over from a colleague.
  if (is_in_incident && ringing_in_incident().empty()) return false;
  for (AlertLife* life : own) {
    if (event.verb == Verb::kAck && life->is_acknowledged_by(event.who)) continue;
    if (!life->rings() || !life->answer(world_, event)) return false;
  }
  world_.follow(8);
  list_what_rings(event.who, false);
  return true;
}

// The reply lists what still rings you.
void Model::list_what_rings(const Person& person, bool only_in_incident) {
  for (const AlertLife& life : lives_) {
    if (life.rings() && life.has_paged(person) && only_in_incident == (life.alert() == kDisk))
      still_ringing_.push_back(life.alert());
  }
}

// So does the reply to your first work in an incident whose page you have not answered.
bool Model::work(const Event& event) {
  if (event.where == Where::kOnAlert) return lives_[0].renew(world_);
  if (!has_incident_ || escalators_.contains(event.who) || !workers_.insert(event.who).second)
    return false;
  world_.follow(8);
  list_what_rings(event.who, true);
  return true;
}

// --- Rule 9: answering for others. ---

std::vector<AlertLife*> Model::ringing_in_incident() {
  std::vector<AlertLife*> ringing;
  for (AlertLife& life : lives_) {
    if (life.alert() == kDisk && life.rings()) ringing.push_back(&life);
  }
  return ringing;
}

// A colleague or a script can acknowledge or snooze if exactly one policy is ringing.
bool Model::answer_for_others(const Event& event) {
  const std::vector<AlertLife*> ringing = ringing_in_incident();
  if (ringing.empty() || (event.verb != Verb::kAck && event.verb != Verb::kSnooze)) return false;
  if (ringing.size() == 1 && !ringing[0]->answer(world_, event)) return false;
  world_.follow(9);
  return true;
}

// Resolving closes a ringing alert only if that is confirmed, and never another's in a storm.
bool Model::resolve(const Event& event) {
  if (!std::exchange(has_incident_, false)) return false;
  world_.follow(9);
  const bool is_confirmed = event.verb == Verb::kResolveAndConfirm && !world_.setup.has_storm;
  const bool goes_on = !is_confirmed && !ringing_in_incident().empty();
  for (AlertLife& life : lives_) {
    if (life.alert() == kDisk && !goes_on) life.close();
  }
  return true;
}

// --- Time. ---

bool Model::wait(const Event& event) {
  const Thresholds all = thresholds();
  const auto found = std::ranges::find(all, event.threshold, &Thresholds::value_type::second);
  if (found == all.end()) return false;
  const Time after = kEventTakes + world_.setup.tolerance();
  const Time end = found->first + (event.verb == Verb::kWaitUntilAfter ? after : -kJustBefore);
  if (end <= world_.now) return false;
  pass_until(end);
  return true;
}

void Model::run() {
  for (AlertLife& life : lives_) life.run(world_);
  if (page_) page_->run(world_);
}

// Goes on beyond `time` if that is just after a threshold.
void Model::pass_until(Time time) {
  for (auto next = thresholds(); !next.empty() && next.begin()->first <= time;
       next = thresholds()) {
    world_.now = next.begin()->first;
    time = std::max(time, world_.now + kClearance);
    if (world_.setup.has_handoff && world_.now == kHandoffAt)
      std::ranges::rotate(world_.rota.layer, world_.rota.layer.begin() + 1);
    run();
  }
  world_.now = time;
}

Thresholds Model::thresholds() const {
  Thresholds all;
  if (world_.setup.has_handoff) all.emplace(kHandoffAt, Threshold::kHandoff);
  for (const AlertLife& life : lives_) life.add_thresholds(world_.setup, all);
  if (page_) page_->add_thresholds(all);
  return {all.upper_bound(world_.now), all.lower_bound(kNever)};
}

// --- What follows from the state. ---

std::vector<Status> Model::statuses_of(const std::string& alert) const {
  constexpr std::array kBusiestFirst{"unattended", "escalating", "muted", "acknowledged", ""};
  std::vector<Status> statuses;
  for (const char* attention : kBusiestFirst) {
    for (const AlertLife& life : lives_) {
      if (life.alert() == alert && life.status().attention == attention)
        statuses.push_back(life.status());
    }
    if (!statuses.empty()) break;
  }
  // A quiet page counts as escalating until its step is over.
  if (statuses.front().reason == "not_urgent") statuses.push_back({"escalating"});
  return statuses;
}

std::string Model::state() const {
  std::string text = world_.rota.taker + (has_incident_ ? " open " : " ");
  for (const auto& people : {world_.rota.away, world_.rota.deactivated, workers_}) {
    for (const Person& person : people) text += person;
    text += '|';
  }
  for (const AlertLife& life : lives_) text += life.state() + '|';
  if (page_) text += page_->state();
  for (const auto& [time, threshold] : thresholds())
    text += std::to_string(std::to_underlying(threshold)) +
            (time <= world_.now + kJustBefore ? '!' : ' ');
  return text;
}

}  // namespace tests::sequences
