#include "slack/features/paging/front/page_facts.h"

#include <algorithm>

#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/alert/history_events.h"
#include "slack/domain/alert/history_text.h"
#include "slack/domain/alert/incident_facts.h"
#include "slack/domain/alert/model/record.h"
#include "slack/domain/alert/model/wording.h"
#include "slack/domain/incident/change/answer_changes.h"
#include "slack/domain/incident/model/audience.h"
#include "slack/domain/incident/render/phrases.h"
#include "slack/domain/people/local_time.h"
#include "slack/features/paging/pages/early_end.h"
#include "slack/features/paging/pages/page_history.h"
#include "slack/features/paging/pages/page_text.h"
#include "slack/features/paging/pages/steps.h"

namespace slack::paging {
namespace {

constexpr std::size_t kBriefedCharsMax = 200;  // The buttons must stay on a phone's first screen.

std::string rough_duration(crdt::WallClock::duration length) {
  return length < std::chrono::minutes(1)
             ? "less than a minute"
             : duration_text(std::chrono::floor<std::chrono::minutes>(length));
}

void add_alert(WebPage& page, const alerts::Alert& alert) {
  const auto brief = [](std::string_view text) {
    return plain_text(escaped(text, kBriefedCharsMax));
  };
  const std::string_view summary = label_value(alert.annotations, "summary");
  page.title = plain_text(alerts::alert_name(alert));
  page.text = brief(summary.empty() ? label_value(alert.annotations, "description") : summary);
  const std::string place = alerts::alert_place(alert);
  if (!place.empty()) page.facts.push_back({"Where", brief(place)});

  for (const alerts::AlertLink& link : alert.links) {
    const bool is_runbook = link.label == "Runbook";
    (is_runbook ? page.facts : page.details)
        .push_back({link.label, is_runbook ? "Open the runbook" : brief(link.url), link.url});
  }
  for (const Labels* pairs : {&alert.annotations, &alert.labels}) {
    for (const auto& [name, value] : *pairs) {
      const bool is_shown = value == page.text || name == "alertname" || name == "severity" ||
                            std::ranges::contains(alert.links, value, &alerts::AlertLink::url);
      if (!is_shown && !value.empty()) page.details.push_back({name, value});
    }
  }
  if (!alert.values.empty()) page.details.push_back({"values", alert.values});
}

bool may_read_incident(FeatureContext& context, const Home& home, const std::string& reader) {
  if (is_public_home(context, home)) return true;
  const ChannelId& id = home.as_incident();
  const auto document = context.copy_of(id.incident_key());
  const auto notices = context.copy_of(id.notice_key());
  return !PersonId(reader).is_room() && document && notices &&
         (users::PeopleList(context).profile(reader).is_operator ||
          audience_of(*document, read_incident(*document, id), *notices).contains(reader));
}

// The record has the latest report, which can be private although the page was not.
bool may_read_alert(FeatureContext& context, const alerts::AlertRecord& record,
                    const FoundPage& found, const std::string& reader) {
  if (record.is_hidden()) {
    const Page& page = found.page.value();
    const auto entry = std::ranges::find(record.pages, page.id, &alerts::PageEntry::page);
    return page.alerts.has_hidden && entry != record.pages.end() &&
           record.is_this_firing(entry->version);
  }
  const Home home = alerts::closures_of(context)(record.current().incident).id;
  return home == found.incident || may_read_incident(context, home, reader);
}

class Briefer {
 public:
  Briefer(AlertWatch& watch, const FoundPage& found, const std::string& reader)
      : watch_(watch),
        context_(watch.context()),
        found_(found),
        page_(found.page.value()),
        reader_(reader) {}

  PageBriefing write() {
    shown_.title = narrator_.plain(found_.title);
    show_state_of_page();
    crdt::WallTime since = page_.start.at;
    if (const auto record = leading_alert()) {
      add_alert(shown_, record->details.value().alert);
      const auto named =
          std::ranges::find(page_.alerts.first, alerts::alert_id(record->key), &PagedAlert::id);
      // The page's name for it also has the label that tells it from its namesakes.
      if (std::string name = plain_text(named->name); name.starts_with(shown_.title))
        shown_.title = std::move(name);
      show_others(named->id);
      if (watch_.config() != nullptr) show_state_of(*record);
      since = start_of_firing(*record);
    } else if (!page_.has_alerts && !found_.title.ends_with(found_.text)) {
      shown_.text = to_prose_lines(found_.text, [&](std::string_view user) {
        return setup_.people().name_of(std::string(user));
      });
    }
    shown_.text = with_reader_times(shown_.text, clock_);
    if (!found_.call.empty()) shown_.facts.push_back({"Call", "Join the call", found_.call});
    shown_.facts.push_back({"Since", time_text(since)});
    shown_.facts.push_back({"Why", narrator_.plain(why_paged(context_, page_, reader_, "were"))});
    if (briefing_.needs_answer && found_.waiting() && !briefing_.is_held) show_next_turn();
    return std::move(briefing_);
  }

 private:
  using Tone = PageBanner::Tone;

  [[nodiscard]] std::string time_text(crdt::WallTime time) const {
    return shown_time(time, clock_);
  }

  [[nodiscard]] std::string by_text(const std::string& user) const {
    return " by " + (user == reader_ ? "you" : narrator_.plain(alerts::party_text(user)));
  }

  // Returns the first that fires, or else the first.
  [[nodiscard]] std::optional<alerts::AlertRecord> leading_alert() const {
    std::optional<alerts::AlertRecord> leading;
    for (const PagedAlert& named : page_.alerts.first) {
      auto record = alerts::load_record(context_, alerts::record_key(named.id));
      if (!record || !record->details || !may_read_alert(context_, *record, found_, reader_))
        continue;
      if (record->firing()) return *std::move(record);
      if (!leading) leading = *std::move(record);
    }
    return leading;
  }

  // An answer covers them too.
  void show_others(const std::string& leading) {
    constexpr std::size_t kOthersNamedMax = 4;
    std::vector<std::string> names;
    for (const PagedAlert& one : page_.alerts.first) {
      if (one.id != leading && names.size() < kOthersNamedMax) names.push_back(one.name);
    }
    if (names.empty()) return;
    shown_.facts.push_back({"With", plain_text(listed_some(names, page_.alerts.count - 1))});
    if (page_.alerts.has_hidden || watch_.config() == nullptr) return;
    const WatchedAlerts ringing = ringing_in(watch_, watch_.moment(), found_.incident, {page_.id});
    if (ringing.empty()) return;
    shown_.facts.insert(shown_.facts.begin(), {"Alert", shown_.title});
    shown_.title = plain_text(headline_of(watch_, ringing, page_.alerts.count, true).text);
  }

  void show_state_of_page() {
    const std::optional<Answer> answer = page_.latest_answer();
    briefing_.needs_answer = page_.waiting();
    if (page_.waiting()) {
      shown_.banner = {Tone::kDanger, "You are being paged"};
      if (page_.alerts.is_quiet) shown_.banner = {Tone::kWarning, "This is not urgent"};
    } else if (answer && page_.is_snoozed(now_)) {
      shown_.banner = {Tone::kWarning, "Snoozed" + by_text(answer->by) + " until " +
                                           time_text(answer->at + answer->duration)};
    } else if (!page_.acknowledgements.empty()) {
      shown_.banner = {Tone::kSuccess, "Acknowledged" + by_text(page_.acknowledgements.front().by)};
    } else {
      const bool is_passed_on =
          answer && !answer->mutes() && answer->kind != Answer::Kind::kUnacknowledge;
      shown_.banner = {Tone::kWarning,
                       is_passed_on ? "Passed on" + by_text(answer->by) : "This page has ended"};
    }
  }

  // The alert can have gone on to other pages, and to other answers.
  void show_state_of(const alerts::AlertRecord& record) {
    const alerts::Moment moment = watch_.moment();
    const alerts::Routing routing = routing_of(record, moment.around().config);
    if (!routing.severity.empty())
      shown_.badges.emplace_back(moment.around().config.settings.severity_label(routing.severity));
    if (!routing.service.empty())
      shown_.badges.push_back(display_name(setup_.reader(), kServiceKeys, routing.service));
    const alerts::Assessment now = moment.assess(record, routing);
    // A page is held only a moment after its window has begun.
    briefing_.is_held = page_.alerts.count == 1 && now.silence &&
                        now.silence->reason == alerts::Silence::Reason::kMaintenance;
    if (page_.waiting() && !page_.hold && !briefing_.is_held) return;

    const auto entry = std::ranges::find(record.pages, page_.id, &alerts::PageEntry::page);
    if (now.state != alerts::AlertState::kFiring) {
      if (page_.alerts.count > page_.alerts.first.size()) return;
      const bool is_resolved = now.state == alerts::AlertState::kResolved;
      shown_.banner = {Tone::kSuccess,
                       is_resolved ? "Resolved at " + time_text(record.end.at) : "Closed"};
    } else if (now.silence) {
      show_silence(*now.silence);
    } else if (entry == record.pages.end() || !record.is_this_firing(entry->version) ||
               !covers_severity(entry->version, routing, moment.around().config.settings)) {
      if (entry != record.pages.end() || record.reported() > page_.start.at)
        shown_.banner = {Tone::kDanger,
                         "It has a newer page. Answer that one, or open the console."};
    } else if (!page_.waiting() && people_paged(now).contains(reader_) &&
               entry->policy == record.pages.back().policy &&
               entry->page != record.pages.back().page) {
      shown_.banner = {Tone::kDanger, "You are being paged again"};
      briefing_.needs_answer = true;
    }
  }

  void show_silence(const alerts::Silence& silence) {
    using Reason = alerts::Silence::Reason;
    const std::string until = silence.until ? " until " + time_text(*silence.until) : "";
    if (silence.reason == Reason::kAcknowledged) {
      shown_.banner = {Tone::kSuccess, "Acknowledged" + by_text(silence.by)};
    } else if (silence.reason == Reason::kSnoozed) {
      shown_.banner = {Tone::kWarning, "Snoozed" + by_text(silence.by) + until};
    } else {
      shown_.banner = {Tone::kWarning,
                       narrator_.plain(narrator_.markup_of(event_of_silence(silence)))};
    }
  }

  void show_next_turn() {
    const auto next = next_turn(found_.incident, page_, setup_);
    const auto label = [&](const std::string& user) { return setup_.label(user); };
    shown_.facts.push_back(
        {"Next", next ? comma_list(next->people, label) + ", in " + rough_duration(next->at - now_)
                      : "Nobody else is paged"});
    briefing_.can_escalate =
        has_further_step(page_, reader_, std::bind_front(&OnCallSetup::has_anyone_from, &setup_)) ||
        !fallback_steps(found_.incident, page_, setup_).empty();
  }

  AlertWatch& watch_;
  FeatureContext& context_;
  const FoundPage& found_;
  const Page& page_;
  const std::string& reader_;
  crdt::WallTime now_ = context_.cluster_time();
  OnCallSetup setup_{context_};
  ReaderClock clock_ = users::clock_of(context_, reader_);
  alerts::HistoryNarrator narrator_{context_, clock_};
  PageBriefing briefing_;
  WebPage& shown_ = briefing_.page;
};

}  // namespace

// The step that has paged the reader may not have reached this peer yet.
bool may_read_page(FeatureContext& context, const FoundPage& found, const std::string& reader) {
  if (PersonId(reader).is_room()) return !is_hidden_from_rooms(context, found);
  return found.waiting() || may_read_incident(context, found.incident, reader);
}

PageBriefing briefing_of(AlertWatch& watch, const FoundPage& found, const std::string& reader) {
  return Briefer(watch, found, reader).write();
}

}  // namespace slack::paging
