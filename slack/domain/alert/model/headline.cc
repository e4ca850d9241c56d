#include "slack/domain/alert/model/headline.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "slack/base/markup/markup.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/domain/incident/render/phrases.h"

namespace slack::alerts {
namespace {

constexpr std::size_t kDifferingLabelsMax = 3;
constexpr std::size_t kLabelsComparedMax = 50;
constexpr std::size_t kPlaceCharsMax = 60;       // For each label.
constexpr std::size_t kListedNamesMax = 5;       // The first alert's text must fit into a push too.
constexpr std::size_t kTitleNamesBytesMax = 70;  // A text or a call has only the title.

using SameKind = std::vector<const Labels*>;

// Those that usually say where come first.
std::vector<std::string_view> labels_to_compare(const SameKind& alerts) {
  std::vector<std::string_view> names(std::begin(kTargetLabels), std::end(kTargetLabels));
  for (const Labels* labels : alerts) {
    for (const auto& [name, value] : *labels) {
      if (names.size() == kLabelsComparedMax) return names;
      if (name != "alertname" && !std::ranges::contains(names, name)) names.emplace_back(name);
    }
  }
  return names;
}

// Counts the other places that equal each of the first `count`.
std::size_t count_equal_places(const std::vector<std::string>& places, std::size_t count) {
  std::map<std::string_view, std::size_t> uses;
  for (const std::string& place : places) ++uses[place];
  std::size_t equal = 0;
  for (std::size_t i = 0; i < count; ++i) equal += uses[places[i]] - 1;
  return equal;
}

// Returns "web-1, mountpoint=/var" for each alert, with only the labels that tell one of the first
// `count` from another alert.
std::vector<std::string> differences_of(const SameKind& alerts, std::size_t count) {
  std::vector<std::string> places(alerts.size());
  std::size_t equal = count_equal_places(places, count);
  std::size_t used = 0;
  for (const std::string_view label : labels_to_compare(alerts)) {
    if (equal == 0 || used == kDifferingLabelsMax) break;
    const bool is_target = std::ranges::contains(kTargetLabels, label);
    std::vector<std::string> longer = places;
    for (std::size_t i = 0; i < alerts.size(); ++i) {
      const std::string_view value = label_value(*alerts[i], label);
      if (value.empty()) continue;
      const std::string part = is_target ? std::string(value) : crdt::concat(label, "=", value);
      longer[i].append(longer[i].empty() ? "" : ", ").append(inert_line(part, kPlaceCharsMax));
    }
    const std::size_t still_equal = count_equal_places(longer, count);
    if (still_equal >= equal) continue;
    places = std::move(longer);
    equal = still_equal;
    ++used;
  }
  return places;
}

struct AlertNames {
  std::vector<std::string> whole;
  std::vector<std::string> brief;  // Without the kind, if all have the same.
  std::vector<std::string> kinds;  // In the order of their first alerts.
  bool keeps_places = true;        // No alerts differ in a label that says where.
};

AlertNames distinct_names_of(std::span<const CaptionedAlert> alerts,
                             std::span<const CaptionedAlert> namesakes) {
  AlertNames names;
  std::map<std::string_view, std::vector<std::size_t>> positions;
  for (std::size_t i = 0; i < alerts.size(); ++i) {
    const Caption& caption = *alerts[i].caption;
    names.whole.push_back(caption.name);
    if (!positions.contains(caption.kind)) names.kinds.push_back(caption.kind);
    positions[caption.kind].push_back(i);
  }
  names.brief = names.whole;
  for (const auto& [kind, members] : positions) {
    SameKind same;
    for (const std::size_t i : members) same.push_back(alerts[i].labels);
    for (const CaptionedAlert& other : namesakes) {
      if (other.caption->kind == kind) same.push_back(other.labels);
    }
    if (same.size() == 1) continue;
    const std::vector<std::string> places = differences_of(same, members.size());
    for (std::size_t n = 0; n < members.size(); ++n) {
      if (places[n].empty()) continue;
      std::string& name = names.whole[members[n]];
      // "DiskFull on db-1 (mountpoint=/var)" keeps the place that the alerts share.
      const bool says_where = members.size() > 1 && (places[n].find('=') > places[n].find(',') ||
                                                     !places[n].contains('='));
      names.keeps_places &= !says_where;
      name = says_where ? crdt::concat(kind, " on ", places[n])
                        : crdt::concat(name, " (", places[n], ")");
      names.brief[members[n]] = positions.size() == 1 ? places[n] : name;
    }
  }
  return names;
}

// How many of the names a title has room for.
std::size_t room_for(const std::vector<std::string>& names) {
  std::size_t count = 0;
  for (std::size_t bytes = 0; count < std::min(names.size(), kListedNamesMax); ++count) {
    bytes += names[count].size();
    if (bytes > kTitleNamesBytesMax) break;
  }
  return count;
}

// The others have ended or been answered, unless this peer lacks them. An answer covers them too.
std::string count_text(std::size_t count, std::size_t total) {
  if (total <= count) return count == 1 ? "" : " (" + incident::count_of(count, "alert") + ')';
  return " (" + std::to_string(count) + " of " + incident::count_of(total, "alert") + ')';
}

}  // namespace

std::string first_names(const std::vector<std::string>& names, std::size_t count) {
  const auto end = names.begin() + static_cast<std::ptrdiff_t>(std::min(count, names.size()));
  return incident::listed_some({names.begin(), end}, names.size());
}

Headline headline_of(std::span<const CaptionedAlert> alerts, std::size_t total,
                     std::span<const CaptionedAlert> namesakes) {
  const Caption& first = *alerts.front().caption;
  const std::string count = count_text(alerts.size(), total);
  AlertNames names = distinct_names_of(alerts, namesakes);
  if (alerts.size() == 1) {
    const std::string& name = names.whole.front();
    const bool says_more = !first.summary.empty() && !name.starts_with(first.summary);
    return {(says_more ? first.summary + " (" + name + ')' : name) + count, {name}};
  }
  const bool shares_summary =
      !first.summary.empty() && std::ranges::all_of(alerts, [&](const CaptionedAlert& one) {
        return one.caption->summary == first.summary;
      });
  const bool shares_name = first.name != first.kind && names.keeps_places &&
                           std::ranges::all_of(alerts, [&](const CaptionedAlert& one) {
                             return one.caption->name == first.name;
                           });
  const bool has_room = room_for(names.brief) == alerts.size();
  Headline headline;
  if (shares_summary || names.kinds.size() == 1) {
    // A place that all alerts share is not among their differences.
    const std::string& what = shares_name ? first.name : first.kind;
    headline.text = (shares_summary ? first.summary : what) + count;
    if (has_room) headline.text += ": " + incident::listed(names.brief);
    if (shares_summary && shares_name) headline.text += " (" + first.name + ')';
  } else {
    const std::vector<std::string>& shown = has_room ? names.brief : names.kinds;
    headline.text = first_names(shown, std::max<std::size_t>(room_for(shown), 1)) + count;
  }
  if (!has_room) headline.list = first_names(names.brief, kListedNamesMax);
  headline.names = std::move(names.whole);
  return headline;
}

std::string page_title(std::string_view severity, std::string_view service, std::string_view what) {
  const std::string owner =
      escape(crdt::concat(severity, severity.empty() || service.empty() ? "" : " ", service));
  return crdt::concat(owner, owner.empty() ? "" : ": ", what);
}

}  // namespace slack::alerts
