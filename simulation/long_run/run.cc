#include "simulation/long_run/run.h"

#include <algorithm>
#include <map>

#include "crdt/base/duration.h"
#include "simulation/cluster/store_view.h"
#include "simulation/long_run/actors/answers.h"
#include "simulation/long_run/actors/callers.h"
#include "simulation/long_run/actors/habits.h"
#include "simulation/long_run/actors/operator.h"
#include "simulation/long_run/actors/shifts.h"
#include "simulation/long_run/check/api_checker.h"
#include "simulation/long_run/check/command_checker.h"
#include "simulation/long_run/check/duty_checker.h"
#include "simulation/long_run/check/history_checker.h"
#include "simulation/long_run/check/preview_checker.h"
#include "simulation/long_run/check/reach_checker.h"
#include "simulation/long_run/check/ring_checker.h"
#include "simulation/long_run/check/self_checker.h"
#include "simulation/long_run/check/silence_checker.h"
#include "simulation/long_run/story/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/base/text/typed_text.h"

namespace simulation::long_run {
namespace {

constexpr std::chrono::hours kListAlertsEvery{6};  // And a minute after each command.
constexpr std::size_t kMessagesToldInARow = 8;

class LongRun {
 public:
  LongRun(const Story& story, const RunOptions& options)
      : story_(story), options_(options), outcome_{story} {
    outcome_.story.events.clear();
    for (const Event& event : story.events) pending_.emplace(event.at, event);
    if (options.habits) habits_.emplace(*options.habits, ledger_);
  }

  crdt::Result<Outcome> run() {
    if (const auto ready = operator_.set_up(); !ready) return ready.error();
    while (peer_.now() < story_.length && !has_found_it()) step();
    if (peer_.peers().are_whole()) history_.check();
    check_self_alerts();
    if (const std::string key = undeclared_document(view_of(peer_.peers().store())); !key.empty())
      return crdt::Error("the document " + key + " has no declared kind");
    outcome_.breaches = verdict_.breaches();
    for (const auto& [problem, alert] : ledger_.known.alerts)
      outcome_.firings += static_cast<std::uint64_t>(alert.version.firing);
    return std::move(outcome_);
  }

 private:
  [[nodiscard]] bool has_found_it() const {
    return options_.stops_at &&
           std::ranges::contains(verdict_.breaches(), *options_.stops_at, &Breach::promise);
  }

  void step() {
    const Time next_look = (peer_.now() / kLookEvery + 1) * kLookEvery;
    const Time next_event = pending_.empty() ? Time::max() : pending_.begin()->first;
    peer_.peers().advance_to(std::min({next_look, next_event, monitors_.next_due(),
                                       operator_.starts_at(), providers_.next_report_at()}));
    rota_.update();
    take_messages();
    ledger_.advance(peer_.now());
    if (operator_.starts_at() <= peer_.now()) peer_.peers().start();
    if (next_event <= peer_.now()) play_next_event();
    if (std::string text = callers_.resolve_if_due(); !text.empty())
      outcome_.journal.push_back({peer_.now(), std::move(text)});
    // Twilio does not repeat a report that the peer misses.
    while (providers_.next_report_at() <= peer_.now()) {
      const DeliveryReport report = providers_.take_report();
      peer_.call_as_twilio(report.target, report.form);
    }
    monitors_.send_due();
    rota_.update();
    duties_.look(providers_.take_duty_notices());
    take_messages();
    look();
    take_messages();
  }

  void play_next_event() {
    const Event& event =
        outcome_.story.events.emplace_back(std::move(pending_.extract(pending_.begin()).mapped()));
    const bool is_command = event.verb == Verb::kSay;
    peer_.take_error();
    if (is_command) commands_.begin(event);
    const std::string text = act(event);
    outcome_.journal.push_back({event.at, text.empty() ? idle_line(event) : text});
    if (!is_command || text.empty()) return;
    take_messages();
    commands_.end();
  }

  std::string idle_line(const Event& event) {
    const std::string line = "This does nothing: " + to_text(event) + '.';
    if (!peer_.is_running()) return line + " The peer is down.";
    const std::string error = peer_.take_error();
    return error.empty() ? line : line + " Muster: " + error;
  }

  std::string act(const Event& event) {
    self_.note(event);
    pages_.note(event);
    switch (event.verb) {
      case Verb::kBreak:
      case Verb::kRecover:
      case Verb::kSilence:
      case Verb::kStall:
        return monitors_.act(event);
      case Verb::kReplaceToken:
        return monitors_.replace_token(event);
      case Verb::kSay:
        return say(event);
      case Verb::kOverride:
      case Verb::kSwap:
        return change_shift(event, console_, ledger_, peer_.now());
      case Verb::kGoAway:
        return go_away(event, console_, ledger_, peer_.now());
      case Verb::kComeBack:
        return come_back(event, peer_, ledger_);
      case Verb::kMaintain:
        return start_window(event, console_, ledger_, peer_.now());
      case Verb::kApply:
      case Verb::kRename:
        return change_setup(event);
      case Verb::kFailProvider:
      case Verb::kRefuseAddress:
      case Verb::kLoseMessages:
        return fail_provider(event);
      case Verb::kPage:
        return callers_.page(event);
      case Verb::kRestore:
        return restore(event);
      default:
        return operator_.act(event);
    }
  }

  std::string restore(const Event& event) {
    std::string text = operator_.act(event);
    if (text.empty()) return text;
    pages_.forget();
    history_.skip_to_now();
    return text;
  }

  std::string say(const Event& event) {
    ++outcome_.commands;
    lists_at_ = std::min(lists_at_, peer_.now() + kLookEvery);
    return answers_.say(event);
  }

  std::string change_setup(const Event& event) {
    PreviewChecker preview(ledger_, peer_, rota_, verdict_);
    std::string text = operator_.act(event);
    if (!text.empty()) preview.check(event, operator_.effects());
    return text;
  }

  std::string fail_provider(const Event& event) {
    const Time until = peer_.now() + event.length;
    const std::string length = " for " + crdt::duration_text(event.length) + '.';
    if (event.verb == Verb::kFailProvider) {
      providers_.fail_until(event.what, until);
      ledger_.impaired_until = std::max(ledger_.impaired_until, until);
      return "The provider " + event.what + " is down" + length;
    }
    const auto person = ledger_.staff.responders.find(event.who);
    if (person == ledger_.staff.responders.end()) return "";
    const auto contact = std::ranges::find(person->second.contacts, event.what, &Contact::provider);
    if (contact == person->second.contacts.end()) return "";
    if (event.verb == Verb::kLoseMessages) {
      providers_.lose_until(contact->key(), until);
      return "The provider " + event.what + " reports that nothing reaches " + event.who + length;
    }
    providers_.fail_until(contact->key(), until);
    return "The provider " + event.what + " refuses the address of " + event.who + length;
  }

  void check_self_alerts() {
    for (const std::string& title : self_.check())
      outcome_.journal.push_back({peer_.now(), crdt::concat("Muster has raised ", title, ".")});
  }

  void look() {
    self_.look(operator_.was_warned());
    silence_.look();
    reach_.look(peer_.now());
    pages_.look(peer_.now());
    if (!peer_.is_running()) return;
    if (ledger_.changed_at == peer_.now()) check_covers(ledger_, rota_, peer_.now(), verdict_);
    if (peer_.now() >= checks_history_at_ && peer_.peers().are_whole()) {
      checks_history_at_ = peer_.now() + kListAlertsEvery;
      history_.check();
      check_self_alerts();
    }
    if (peer_.now() < lists_at_) return;
    lists_at_ = peer_.now() + kListAlertsEvery;
    check_listed_alerts(ledger_, peer_, verdict_);
  }

  // That peer pages from what it knew when it was cut off, and says so. The rules must hold without
  // its messages, and nobody answers them.
  void take_from_cut_off_peer(const Message& message) {
    ledger_.note_attempt(message);
    self_.note(message);
    const std::vector<std::string> named = ledger_.problems_in(message.text);
    history_.note(message, !named.empty());
    if (named.empty() || message.result == Message::Result::kProviderDown) return;
    const std::string recipient = ledger_.staff.owner_of(message.contact());
    outcome_.journal.push_back(
        {message.at, line_of(message, recipient, named) + " Its peer is cut off.", true});
  }

  void take_messages() {
    for (const Message& message : providers_.take_messages()) {
      if (message.is_from_cut_off_peer) {
        take_from_cut_off_peer(message);
        continue;
      }
      ledger_.advance(message.at);
      ledger_.note_attempt(message);
      self_.note(message);
      reach_.note_use(message);
      const std::vector<std::string> named = ledger_.problems_in(message.text);
      // Only alerts have histories.
      const bool has_request = pages_.note(message);
      const bool is_from_person = has_request && named.empty() && !counts_others(message.text);
      if (!is_from_person) history_.note(message, !named.empty() || !has_request);
      if (is_from_person || is_self_page(message)) {
        rings_.check(message, {});
        duties_.check(message, {});
        continue;
      }
      const std::string recipient = ledger_.staff.owner_of(message.contact());
      for (const std::string& problem : named) {
        if (!is_notice_for(recipient, message))
          ledger_.note_round(problem, message.at, rota_.changed_at());
      }
      rings_.check(message, named);
      duties_.check(message, named);
      commands_.check(message, named);
      for (const std::string& problem : ledger_.note_message(message, recipient, named)) {
        silence_.note(problem, message);
        reach_.note(problem, message);
      }
      if (named.empty() || message.result == Message::Result::kProviderDown) continue;
      ++outcome_.messages;
      outcome_.journal.push_back({message.at, line_of(message, recipient, named), true});
      if (!habits_ || message.result != Message::Result::kDelivered) continue;
      for (Event& event : habits_->react(message, named.front())) pending_.emplace(event.at, event);
    }
  }

  [[nodiscard]] std::string line_of(const Message& message, const std::string& recipient,
                                    const std::vector<std::string>& named) const {
    std::set<std::string> subjects;
    for (const std::string& problem : named) subjects.insert(story_.subject_of(problem));
    return (message.volume == Message::Volume::kQuiet ? "Quiet message about " : "Message about ") +
           slack::comma_list(subjects) + " to " +
           (recipient.empty() ? message.address : recipient) + " by " + message.provider +
           (message.result == Message::Result::kDelivered ? "." : " is refused.");
  }

  const Story& story_;
  const RunOptions& options_;
  Outcome outcome_;
  std::multimap<Time, Event> pending_;
  Time lists_at_ = kListAlertsEvery;

  Providers providers_{story_};
  Peer peer_{providers_, story_};
  Ledger ledger_{story_};

  Monitors monitors_{ledger_, peer_};
  Operator operator_{ledger_, peer_, monitors_};
  Console console_{peer_};
  Answers answers_{ledger_, peer_, console_};
  std::optional<Habits> habits_;

  Rota rota_{ledger_, peer_};
  Verdict verdict_{ledger_};
  SilenceChecker silence_{ledger_, peer_, rota_, verdict_};
  ReachChecker reach_{ledger_, providers_, rota_, verdict_};
  RingChecker rings_{ledger_, rota_, verdict_};
  DutyChecker duties_{ledger_, peer_, rota_, verdict_};
  CommandChecker commands_{ledger_, peer_, rota_, verdict_};
  HistoryChecker history_{ledger_, peer_, verdict_};
  SelfChecker self_{ledger_, peer_, rota_, verdict_};
  PageChecker pages_{ledger_, rota_, verdict_};
  Callers callers_{peer_, console_, pages_};
  Time checks_history_at_ = kListAlertsEvery;
};

}  // namespace

const Breach* Outcome::first_breach_of(Promise promise) const {
  const auto found = std::ranges::find(breaches, promise, &Breach::promise);
  return found == breaches.end() ? nullptr : &*found;
}

crdt::Result<Outcome> run_story(const Story& story, const RunOptions& options) {
  return LongRun(story, options).run();
}

std::string narrative_of(const Outcome& outcome, const Breach* breach,
                         std::string_view line_start) {
  std::string text;
  const auto add = [&](Time at, std::string line) {
    std::ranges::replace(line, '\n', ' ');
    text.append(line_start)
        .append(moment_text(at))
        .append("  ")
        .append(slack::escape_control(line)) += '\n';
  };
  const auto end = std::ranges::find_if(outcome.journal, [&](const JournalLine& line) {
    return breach != nullptr && line.at > breach->at;
  });
  for (auto line = outcome.journal.begin(); line != end;) {
    const auto next = std::find_if(line + 1, end, [](const auto& one) { return !one.is_message; });
    const auto count = static_cast<std::size_t>(next - line);
    for (std::size_t i = 0; i < count; ++i, ++line) {
      if (i < kMessagesToldInARow || i + 2 >= count) add(line->at, line->text);
      if (i == kMessagesToldInARow && i + 2 < count)
        add(line->at, "(" + std::to_string(count - 2 - i) + " more messages)");
    }
  }
  if (breach != nullptr)
    add(breach->at, crdt::concat(code_of(breach->promise), ": ", breach->text));
  return text;
}

}  // namespace simulation::long_run
