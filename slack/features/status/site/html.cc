#include "slack/features/status/site/html.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "slack/base/text/calendar.h"
#include "slack/base/text/english_date.h"
#include "slack/base/text/shown_time.h"
#include "slack/base/text/typed_text.h"

namespace slack::status_page {
namespace {

using crdt::concat;

constexpr std::chrono::days kRecentWithin{14};
constexpr std::size_t kRecentIncidentsMax = 20;

// "UTC", "UTC+11" or "UTC-3:30".
std::string offset_label(std::chrono::minutes offset) {
  const auto size = std::chrono::abs(offset).count();
  if (size == 0) return "UTC";
  return concat(offset.count() < 0 ? "UTC-" : "UTC+", std::to_string(size / 60),
                size % 60 == 0 ? "" : ':' + std::to_string(100 + size % 60).substr(1));
}

std::string time_element(const Snapshot& page, crdt::WallTime time) {
  const auto offset = std::chrono::round<std::chrono::minutes>(
      page.zone.local_time(time).time_since_epoch() - time.time_since_epoch());
  // A copy of the page can outlast the year.
  const ReaderClock reader{{}, [offset](crdt::WallTime) { return offset; }, offset_label(offset)};
  return concat(R"(<time datetime=")", timestamp_text(time), R"(">)", shown_time(time, reader),
                "</time>");
}

std::string link_element(std::string_view path, std::string_view html) {
  return concat(R"(<a href=")", escape_xml(path), R"(">)", html, "</a>");
}

std::string with_line_breaks(std::string_view text) {
  std::string html;
  for (const char c : escape_xml(text)) c == '\n' ? html.append("<br>") : html.append(1, c);
  return html;
}

// Returns the web address at the start of `text`, without the punctuation of its sentence.
std::string_view leading_address(std::string_view text) {
  if (!text.starts_with("https://") && !text.starts_with("http://")) return {};
  text = text.substr(0, text.find_first_of(" \n<>\"|`"));
  // The UTF-8 prefixes of other spaces and punctuation: Latin-1, general, CJK and full-width.
  for (const char* prefix : {"\xC2", "\xE2\x80", "\xE3\x80", "\xEF\xBC"})
    text = text.substr(0, text.find(prefix));
  const char* endings = !text.contains('(') ? ".,;:!?'*])" : ".,;:!?'*]";
  text = text.substr(0, text.find_last_not_of(endings) + 1);
  return is_web_address(text) ? text : "";
}

std::string body_html(std::string_view text) {
  std::string html;
  std::size_t written = 0;
  for (std::size_t at = 0; (at = text.find("http", std::max(at, written))) != text.npos; ++at) {
    const std::string_view address = leading_address(text.substr(at));
    if (address.empty()) continue;
    html += with_line_breaks(text.substr(written, at - written)) +
            link_element(address, escape_xml(address));
    written = at + address.size();
  }
  return html + with_line_breaks(text.substr(written));
}

// The class that gives an element the color of a state.
std::string_view tone_of(Health health) {
  constexpr std::array<std::string_view, 5> kTones{"ok", "work", "slow", "part", "down"};
  return kTones.at(static_cast<std::size_t>(health));
}

std::string_view tone_of(const PublicIncident& incident, const Healths& components) {
  Health worst = incident.is_maintenance() ? Health::kUnderMaintenance : Health::kDegraded;
  for (const auto& [id, health] : components) worst = std::max(worst, health);
  return tone_of(worst);
}

// `root` leads from the page to the front page's folder.
std::string whole_page(const Snapshot& page, std::string_view root, std::string_view subject,
                       std::string_view main, std::string footer, Reload reload = Reload::kNever) {
  const std::string title = escape_xml(page.settings.title);
  const auto path = [&](std::string_view name) { return escape_xml(concat(root, name)); };
  std::string html = R"(<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<link rel="icon" href="data:,">
)";
  if (reload == Reload::kEveryMinute) {
    html += "<meta http-equiv=\"refresh\" content=\"60\">\n";
    footer += concat("<p>This page reloads every minute. ",
                     link_element(concat(root, kPausedPagePath), "Stop reloading"), "</p>");
  }
  html += concat("<title>", escape_xml(subject), subject.empty() ? "" : " - ", title, "</title>\n");
  html += concat(R"(<link rel="stylesheet" href=")", path(kStylePath), "\">\n");
  html += concat(R"(<link rel="alternate" type="application/atom+xml" title=")", title,
                 R"(" href=")", path(kFeedPath), "\">\n</head>\n<body>\n");
  html += concat(R"(<header><a class="brand" href=")", path(kFrontPagePath), R"(">)", title,
                 "</a><nav>", link_element(concat(root, "history.html"), "History"),
                 link_element(concat(root, kRssPath), "RSS"));
  html += concat(R"(<a class="button" href=")", path(kFeedPath), R"(">Subscribe to the feed</a>)");
  return html + concat("</nav></header>\n<main>\n", main, "</main>\n<footer>", footer,
                       "</footer>\n</body>\n</html>\n");
}

std::string affected_list(const Snapshot& page, const Healths& components) {
  std::string items;
  for (const Component& one : page.settings.components) {
    const auto found = components.find(one.id);
    if (found == components.end()) continue;
    items += concat(R"(<li class=")", tone_of(found->second), R"(">)", escape_xml(one.name), ": ",
                    label_of(name_of(found->second)), "</li>");
  }
  return items.empty() ? "" : concat(R"(<ul class="affected">)", items, "</ul>");
}

std::string stage_badge(const Snapshot& page, const PublicIncident& incident) {
  const Stage stage = incident.stage_at(page.as_of);
  return concat(R"(<span class="badge)", is_final(stage) ? " ok" : "", R"(">)",
                label_of(name_of(stage)), "</span>");
}

// `heading` is HTML. An incident that has ended lists its components as they were at their worst.
std::string incident_card(const Snapshot& page, const PublicIncident& incident,
                          std::string_view heading) {
  const Healths shown = incident.ended_at(page.as_of) ? incident.worst() : incident.components();
  return concat(R"(<article class="card )", tone_of(incident, shown), R"("><div class="head">)",
                heading, stage_badge(page, incident), "</div>", affected_list(page, shown),
                updates_html(page, incident), "</article>\n");
}

std::string title_link(const PublicIncident& incident) {
  return link_element(incident_page_path(incident.id), escape_xml(incident.latest().title));
}

std::string incident_row(const Snapshot& page, const PublicIncident& incident) {
  const auto end = incident.ended_at(page.as_of);
  return concat(
      R"(<li class=")", tone_of(incident, incident.worst()), R"("><div class="head"><h3>)",
      title_link(incident), "</h3>", stage_badge(page, incident), "</div><small>",
      time_element(page, incident.began_at()),
      end > incident.began_at() ? " to " + time_element(page, end.value_or(page.as_of)) : "",
      "</small></li>\n");
}

std::string uptime_phrase(const ComponentHistory& history, std::chrono::sys_days first) {
  if (history.uptime.empty()) return "No data yet";
  return history.uptime + "% uptime " +
         (first > history.days.front().date ? "since " + shown_day(first) : "in 90 days");
}

std::string day_bar(const ComponentDay& day, std::chrono::sys_days first) {
  if (day.date < first)
    return concat(R"(<i class="unknown" title=")", shown_day(day.date), R"(: no data"></i>)");
  if (day.cause == nullptr)
    return concat(R"(<i title=")", shown_day(day.date), R"(: no incident"></i>)");
  return concat(R"(<a tabindex="-1" class=")", tone_of(day.worst), R"(" href=")",
                incident_page_path(day.cause->id), R"(" title=")", shown_day(day.date), ": ",
                label_of(name_of(day.worst)), R"("></a>)");
}

std::string component_rows(const Snapshot& page) {
  if (page.settings.components.empty()) return {};
  const auto histories = component_histories(page);
  std::string html = "<section><h2>Components</h2><ul class=\"components\">\n";
  for (const Component& one : page.settings.components) {
    const Health health = page.components.at(one.id);
    const ComponentHistory& history = histories.at(one.id);
    const std::chrono::sys_days first = page.day_of(page.starts.at(one.id));
    html +=
        concat(R"(<li><div class="head"><h3>)", escape_xml(one.name), R"(</h3><span class="state )",
               tone_of(health), R"(">)", label_of(name_of(health)), "</span></div>");
    if (!one.description.empty())
      html += concat("<small>", escape_xml(one.description), "</small>");
    html += R"(<div class="days" aria-hidden="true">)";
    for (const ComponentDay& day : history.days) html += day_bar(day, first);
    html += concat(R"(</div><div class="scale"><span class="wide">90 days ago</span>)",
                   R"(<span class="narrow">30 days ago</span><span>)",
                   uptime_phrase(history, first), "</span><span>Today</span></div></li>\n");
  }
  return html + "</ul></section>\n";
}

std::string titled_section(std::string_view title, std::string_view html) {
  return html.empty() ? "" : concat("<section><h2>", title, "</h2>\n", html, "</section>\n");
}

std::string row_list(std::string_view rows) {
  return concat("<ul class=\"incidents\">\n", rows, "</ul>");
}

}  // namespace

std::string history_page_path(const Snapshot& page, int year) {
  return year >= page.year_of(page.as_of) ? "history.html"
                                          : "history-" + std::to_string(year) + ".html";
}

std::string updates_html(const Snapshot& page, const PublicIncident& incident) {
  std::string html;
  if (incident.is_maintenance()) {
    html +=
        concat(R"(<p class="planned">Planned from )", time_element(page, incident.latest().starts),
               " to ", time_element(page, incident.latest().ends), "</p>");
  }
  html += R"(<div class="updates">)";
  const std::vector<Bulletin> bulletins = incident.bulletins(page.as_of);
  for (auto one = bulletins.rbegin(); one != bulletins.rend(); ++one) {
    html += concat("<div><p><strong>", label_of(name_of(one->stage)), "</strong> <small>",
                   time_element(page, one->at), R"(</small></p><p dir="auto">)",
                   body_html(one->body), "</p></div>\n");
  }
  return html + "</div>";
}

std::string front_page(const Snapshot& page, Reload reload) {
  std::string active;
  std::string planned;
  std::string recent;
  std::size_t recent_count = 0;
  for (const PublicIncident* incident : page.incidents) {
    if (const auto end = incident->ended_at(page.as_of)) {
      if (*end + kRecentWithin > page.as_of && ++recent_count <= kRecentIncidentsMax)
        recent += incident_row(page, *incident);
      continue;
    }
    const std::string card =
        incident_card(page, *incident, concat("<h3>", title_link(*incident), "</h3>"));
    incident->is_active(page.as_of) ? active.append(card) : planned.insert(0, card);
  }
  const std::string main = concat(
      R"(<div class="overall )", tone_of(page.overall.health), R"("><h1>)",
      page.overall.description, "</h1><p>As of ", time_element(page, page.as_of), "</p></div>\n",
      titled_section("Ongoing", active), titled_section("Planned maintenance", planned),
      component_rows(page),
      titled_section(
          "Past incidents",
          (recent.empty() ? R"(<p class="none">None in the last 14 days.</p>)" : row_list(recent)) +
              concat("<p>", link_element("history.html", "All past incidents"), "</p>")));
  return whole_page(page, "", "", main,
                    concat("Last updated ", time_element(page, page.updated_at),
                           ". The time at the top advances every 10 minutes. If it is much older, "
                           "this page may be out of date."),
                    reload);
}

std::string history_page(const Snapshot& page, int year) {
  const int this_year = page.year_of(page.as_of);
  std::string years = link_element("history.html", std::to_string(this_year));
  for (auto past = page.past_years.rbegin(); past != page.past_years.rend(); ++past)
    years += link_element(history_page_path(page, *past), std::to_string(*past));
  std::vector<std::pair<std::string, std::string>> months;  // Each has its name and its rows.
  for (const PublicIncident* incident : page.incidents) {
    const int began_in = page.year_of(incident->began_at());
    if (std::min(began_in, this_year) != year) continue;
    const std::string month =
        concat(month_name(std::chrono::year_month_day(page.day_of(incident->began_at())).month()),
               " ", std::to_string(began_in));
    if (months.empty() || months.back().first != month) months.emplace_back(month, "");
    months.back().second += incident_row(page, *incident);
  }
  const std::string title = "Incidents in " + std::to_string(year);
  std::string main = concat("<h1>", title, R"(</h1><nav aria-label="Years">)", years, "</nav>\n");
  for (const auto& [month, rows] : months) main += titled_section(month, row_list(rows));
  if (months.empty()) main += R"(<p class="none">None.</p>)";
  return whole_page(page, "", title, main, link_element(kFrontPagePath, "Current status"));
}

std::string incident_page(const Snapshot& page, const PublicIncident& incident) {
  crdt::WallTime updated = incident.changed_at();
  if (incident.is_shown()) updated = std::max(updated, incident.bulletins(page.as_of).back().at);
  const std::string footer = concat("Last updated ", time_element(page, updated), ". ",
                                    link_element(concat("../", kFrontPagePath), "Current status"));
  if (!incident.is_shown())
    return whole_page(page, "../", "Withdrawn", "<h1>This notice has been withdrawn</h1>", footer);
  const std::string& title = incident.latest().title;
  return whole_page(page, "../", title,
                    incident_card(page, incident, concat("<h1>", escape_xml(title), "</h1>")),
                    footer, incident.ended_at(page.as_of) ? Reload::kNever : Reload::kEveryMinute);
}

std::string missing_page(const Snapshot& page) {
  const std::string root = page.settings.url + '/';
  return whole_page(page, root, "Not found", "<h1>There is no page at this address</h1>",
                    link_element(root, "Current status"));
}

}  // namespace slack::status_page
