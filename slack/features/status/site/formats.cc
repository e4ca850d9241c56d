#include "slack/features/status/site/formats.h"

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/english_date.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/status/site/html.h"

namespace slack::status_page {
namespace {

constexpr std::size_t kListedIncidentsMax = 50;  // As on Statuspage.
constexpr std::size_t kFeedEntriesMax = 25;

crdt::WallTime revised_at(const std::vector<Bulletin>& bulletins) {
  return std::max(bulletins.back().at,
                  std::ranges::max_element(bulletins, {}, &Bulletin::corrected_at)->corrected_at);
}

class StatuspageWriter {
 public:
  using Json = nlohmann::json;
  using Filter = std::function<bool(Stage)>;

  explicit StatuspageWriter(const Snapshot& page)
      : page_(page),
        id_(to_string(crdt::request_id_of({page.settings.url})).substr(0, kPublicIdChars)) {}

  [[nodiscard]] Json page() const {
    return {{"id", id_},
            {"name", page_.settings.title},
            {"url", page_.settings.url},
            {"time_zone", page_.settings.zone == "UTC" ? "Etc/UTC" : page_.settings.zone},
            {"updated_at", timestamp_text(page_.updated_at)}};
  }

  // Lists those of the page's components that `states` has.
  [[nodiscard]] Json components(const Healths& states) const {
    Json all = Json::array();
    std::size_t position = 0;
    for (const Component& one : page_.settings.components) {
      ++position;
      if (!states.contains(one.id)) continue;
      all.push_back({{"id", one.id},
                     {"name", one.name},
                     {"description", text_or_null(one.description)},
                     {"status", name_of(page_.components.at(one.id))},
                     {"position", position},
                     {"group", false},
                     {"group_id", nullptr},
                     {"showcase", true},
                     {"only_show_if_degraded", false},
                     {"created_at", timestamp_text(page_.starts.at(one.id))},
                     {"start_date", date_text(page_.day_of(page_.starts.at(one.id)))},
                     {"page_id", id_},
                     {"updated_at", timestamp_text(page_.updated_at)}});
    }
    return all;
  }

  [[nodiscard]] Json incidents(const Filter& is_listed, std::size_t count_max = SIZE_MAX) const {
    Json all = Json::array();
    for (const PublicIncident* one : page_.incidents) {
      if (all.size() < count_max && is_listed(one->stage_at(page_.as_of)))
        all.push_back(incident(*one));
    }
    return all;
  }

 private:
  [[nodiscard]] Json incident(const PublicIncident& one) const {
    const auto end = one.ended_at(page_.as_of);
    const std::vector<Bulletin> bulletins = one.bulletins(page_.as_of);
    Json out{{"id", one.id},
             {"name", one.latest().title},
             {"status", name_of(one.stage_at(page_.as_of))},
             {"impact", impact_of(page_, one)},
             {"shortlink", page_.settings.url_of(one.id)},
             {"page_id", id_},
             {"created_at", timestamp_text(one.updates.front().at)},
             {"started_at", timestamp_text(one.began_at())},
             {"updated_at", timestamp_text(revised_at(bulletins))},
             {"monitoring_at", nullptr},
             {"resolved_at", text_or_null(end ? timestamp_text(*end) : "")},
             {"components", components(one.worst())},
             {"incident_updates", Json::array()}};
    if (one.is_maintenance()) {
      out["scheduled_for"] = timestamp_text(one.latest().starts);
      out["scheduled_until"] = timestamp_text(one.latest().ends);
    }
    for (auto update = bulletins.rbegin(); update != bulletins.rend(); ++update) {
      const std::string at = timestamp_text(update->at);
      if (update->stage == Stage::kMonitoring) out["monitoring_at"] = at;
      out["incident_updates"].push_back(
          {{"id", update->id},
           {"incident_id", one.id},
           {"status", name_of(update->stage)},
           {"body", update->body},
           {"created_at", at},
           {"updated_at", timestamp_text(std::max(update->at, update->corrected_at))},
           {"display_at", at}});
    }
    return out;
  }

  const Snapshot& page_;
  std::string id_;
};

std::string feed_element(std::string_view name, std::string_view text) {
  return crdt::concat("<", name, ">", escape_xml(text), "</", name, ">");
}

std::string atom_link(std::string_view relation, std::string_view type, std::string_view url) {
  return crdt::concat(R"(<link rel=")", relation, R"(" type=")", type, R"(" href=")",
                      escape_xml(url), R"("/>)");
}

struct FeedEntry {
  const PublicIncident* incident;
  crdt::WallTime published;
  crdt::WallTime updated;
};

std::vector<FeedEntry> feed_entries(const Snapshot& page) {
  std::vector<FeedEntry> entries;
  for (const PublicIncident* one : page.incidents) {
    const std::vector<Bulletin> bulletins = one->bulletins(page.as_of);
    entries.push_back({one, bulletins.back().at, revised_at(bulletins)});
  }
  std::ranges::stable_sort(entries, std::greater(), &FeedEntry::published);
  entries.resize(std::min(entries.size(), kFeedEntriesMax));
  return entries;
}

}  // namespace

std::string statuspage_json(const Snapshot& page, std::string_view path) {
  const StatuspageWriter writer(page);
  const std::string_view name = path.substr(path.rfind('/') + 1);
  const bool is_summary = name == "summary.json";
  nlohmann::json out{{"page", writer.page()}};
  if (is_summary || name == "status.json")
    out["status"] = {{"indicator", page.overall.indicator},
                     {"description", page.overall.description}};
  if (is_summary || name == "components.json")
    out["components"] = writer.components(page.components);
  if (is_summary || name == "unresolved.json")
    out["incidents"] = writer.incidents([](Stage stage) { return stage < Stage::kResolved; });
  if (name == "incidents.json")
    out["incidents"] = writer.incidents(std::not_fn(is_maintenance), kListedIncidentsMax);
  if (name == "scheduled-maintenances.json")
    out["scheduled_maintenances"] = writer.incidents(is_maintenance, kListedIncidentsMax);
  if (is_summary || name == "upcoming.json" || name == "active.json") {
    out["scheduled_maintenances"] = writer.incidents([&](Stage stage) {
      return is_maintenance(stage) && !is_final(stage) &&
             (is_summary || (stage == Stage::kScheduled) == (name == "upcoming.json"));
    });
  }
  return json_text(out);
}

std::string atom_feed(const Snapshot& page) {
  const PageSettings& settings = page.settings;
  std::string xml = crdt::concat(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<feed xmlns=\"http://www.w3.org/2005/Atom\">\n",
      feed_element("id", settings.url + '/'), feed_element("title", settings.title),
      feed_element("updated", timestamp_text(page.updated_at)), "<author>",
      feed_element("name", settings.title), "</author>",
      atom_link("alternate", "text/html", settings.url + '/'),
      atom_link("self", "application/atom+xml", crdt::concat(settings.url, "/", kFeedPath)), "\n");
  for (const auto& [one, published, updated] : feed_entries(page)) {
    const std::string url = settings.url_of(one->id);
    xml += crdt::concat(
        "<entry>", feed_element("id", url), feed_element("title", one->latest().title),
        feed_element("published", timestamp_text(published)),
        feed_element("updated", timestamp_text(updated)), atom_link("alternate", "text/html", url),
        R"(<content type="html">)", escape_xml(updates_html(page, *one)), "</content></entry>\n");
  }
  return xml + "</feed>\n";
}

std::string rss_feed(const Snapshot& page) {
  const PageSettings& settings = page.settings;
  std::string xml =
      crdt::concat("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<rss version=\"2.0\"><channel>\n",
                   feed_element("title", settings.title), feed_element("link", settings.url + '/'),
                   feed_element("description", "Incidents and maintenance"),
                   feed_element("pubDate", rfc822_text(page.updated_at)), "\n");
  for (const FeedEntry& entry : feed_entries(page)) {
    const std::string url = settings.url_of(entry.incident->id);
    xml +=
        crdt::concat("<item>", feed_element("guid", url), feed_element("link", url),
                     feed_element("title", entry.incident->latest().title),
                     feed_element("pubDate", rfc822_text(entry.published)),
                     feed_element("description", updates_html(page, *entry.incident)), "</item>\n");
  }
  return xml + "</channel></rss>\n";
}

}  // namespace slack::status_page
