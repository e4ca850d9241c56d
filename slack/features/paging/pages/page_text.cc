#include "slack/features/paging/pages/page_text.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "slack/domain/incident/render/phrases.h"

namespace slack::paging {

alerts::Headline headline_of(AlertWatch& watch, const WatchedAlerts& alerts, std::size_t total,
                             bool is_public, std::size_t namesakes_max) {
  const alerts::Caption hidden{kHiddenAlertName, kHiddenAlertName};
  const Labels none;
  const auto captioned = [&](const WatchedAlerts& some) {
    std::vector<alerts::CaptionedAlert> shown;
    shown.reserve(some.size());
    for (const WatchedAlert* alert : some) {
      const bool hides = is_public && alert->record.is_hidden();
      shown.push_back({hides ? &hidden : &alert->caption,
                       hides ? &none : &alert->record.details.value().alert.labels});
    }
    return shown;
  };
  return alerts::headline_of(captioned(alerts), total,
                             captioned(watch.namesakes_of(alerts, namesakes_max)));
}

PageText text_of_alerts(AlertWatch& watch, const WatchedAlerts& alerts, std::size_t total,
                        bool is_public) {
  alerts::Headline headline = headline_of(watch, alerts, total, is_public);
  std::string text = headline.text;
  if (!headline.list.empty()) text += '\n' + headline.list;
  const auto first = alerts::view_record(watch.context(), alerts.front()->record.key);
  if (first && first->details && !(is_public && first->is_hidden())) {
    const std::string details = alerts::page_text_of(first->details->alert, headline.text);
    if (!details.empty())
      text += '\n' + (alerts.size() > 1 ? headline.names.front() + '\n' : "") + details;
  }
  return {std::move(headline), std::move(text)};
}

std::string listed_name_of(AlertWatch& watch, WatchedAlert& alert) {
  constexpr std::size_t kListedNamesakesMax = 10;
  return headline_of(watch, {&alert}, 1, true, kListedNamesakesMax).names.front();
}

std::string title_for(FeatureContext& context, const Settings& settings,
                      const WatchedAlerts& alerts, std::string_view what) {
  const auto rank_of = [&](const WatchedAlert* alert) {
    return alerts::urgency_rank(settings, alert->routing.value().severity);
  };
  const alerts::Routing& first = std::ranges::min(alerts, {}, rank_of)->routing.value();
  const bool has_one_service =
      !first.service.empty() && std::ranges::all_of(alerts, [&](const WatchedAlert* alert) {
        return alert->routing.value().service == first.service;
      });
  return alerts::page_title(first.severity.empty() ? "" : settings.severity_label(first.severity),
                            has_one_service ? service_label(context, first.service) : "", what);
}

WatchedAlerts ringing_in(AlertWatch& watch, const alerts::Moment& moment, const Home& home,
                         const std::set<std::string>& pages) {
  const auto is_shared = [&](const alerts::PageEntry& one) { return pages.contains(one.page); };
  const auto goes_on = [&](const alerts::KeptPage& one) {
    return pages.contains(one.id) && !one.hold;
  };
  WatchedAlerts ringing = watch.alerts_in(home).shown;
  std::erase_if(ringing, [&](WatchedAlert* alert) {
    return std::ranges::none_of(alert->record.pages, is_shared) ||
           std::ranges::none_of(alert->assess(moment).kept, goes_on);
  });
  return ringing;
}

std::string group_of(const alerts::AlertRecord& record) {
  if (record.turn) return std::to_string(record.turn->group);
  if (!record.details) return "";
  return crdt::concat(record.details->token, " ", record.details->group_key);
}

std::string what_still_rings(AlertWatch& watch, const alerts::Moment& moment,
                             const std::vector<alerts::AlertRecord>& records) {
  std::set<Home> homes;
  std::set<std::string> keys;
  std::set<std::string> pages;
  std::set<std::string> groups;
  for (const alerts::AlertRecord& record : records) {
    keys.insert(record.key);
    for (const alerts::KeptPage& kept : moment.assess(record).kept) {
      if (kept.use != alerts::KeptPage::Use::kSteps || kept.hold) continue;
      homes.insert(moment.incident(record.current().incident).id);
      pages.insert(kept.id);
      groups.insert(group_of(record));
    }
  }
  // A newcomer or another severity in the same group has a page of its own.
  const auto rings_beside = [&](WatchedAlert* one) {
    if (!groups.contains(group_of(one->record))) return false;
    const alerts::Assessment now = one->assess(moment);
    return one->routing.value().rings() &&
           (now.attention == alerts::Attention::kEscalating ||
            (now.silence && now.silence->reason == alerts::Silence::Reason::kDelay));
  };
  WatchedAlerts others;
  for (const Home& home : homes) {
    for (WatchedAlert* one : ringing_in(watch, moment, home, pages)) {
      if (keys.insert(one->record.key).second) others.push_back(one);
    }
    for (WatchedAlert* one : watch.alerts_in(home).shown) {
      if (!keys.contains(one->record.key) && rings_beside(one)) others.push_back(one);
    }
  }
  if (others.empty()) return "";
  constexpr std::size_t kNamedMax = 3;
  return crdt::concat("Paging goes on for ", count_of(others.size(), "other alert"), ": ",
                      alerts::first_names(headline_of(watch, others, 0, true).names, kNamedMax),
                      ".");
}

}  // namespace slack::paging
