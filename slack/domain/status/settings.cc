#include "slack/domain/status/settings.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <tuple>
#include <utility>

#include "slack/base/text/calendar.h"
#include "slack/base/text/typed_text.h"
#include "slack/domain/oncall/entries/values.h"
#include "slack/runtime/feature/shared_config.h"

namespace slack::status_page {
namespace {

constexpr std::size_t kPageNameCharsMax = 75;  // Of a label in Slack's form.
constexpr std::size_t kComponentDescriptionCharsMax = 200;
constexpr std::size_t kPageUrlCharsMax = 300;
constexpr std::int64_t kComponentPositionMax = 1000;

std::string read_page_url(const ValueReader& value) {
  std::string url = value.present() ? value.text(1, kPageUrlCharsMax) : "";
  while (url.ends_with('/')) url.pop_back();
  if (!is_web_address(url) || url.find_first_of("?#@") != url.npos)
    value.fail("expected the page's public address, such as https://status.example.com");
  return url;
}

std::optional<std::chrono::sys_days> read_first_day(const ValueReader& value) {
  if (!value.present()) return std::nullopt;
  const auto day = parse_date(trim(value.text(1, kPageNameCharsMax)));
  if (!day) value.fail("expected a date such as 2026-03-01");
  return day;
}

Component read_component(const ValueReader& value, const std::string& id) {
  if (!is_setting_name(id)) value.fail(kSettingNameRule);
  if (!value.present()) return {id, id};
  if (!value.json().is_object()) return {id, value.text(1, kPageNameCharsMax)};
  value.expect_keys({"description", "name", "position", "since"});
  const ValueReader description = value["description"];
  return {id, value["name"].present() ? value["name"].text(1, kPageNameCharsMax) : id,
          description.present() ? description.text(0, kComponentDescriptionCharsMax) : "",
          read_first_day(value["since"])};
}

// A stored object does not keep the order of its keys.
std::vector<Component> read_components(const ValueReader& all) {
  std::map<std::tuple<std::int64_t, std::string, std::string>, Component> ordered;
  for (const std::string& id : all.keys()) {
    const ValueReader value = all[id];
    Component component = read_component(value, id);
    const bool is_placed = value.json().is_object() && value["position"].present();
    const std::int64_t position =
        is_placed ? value["position"].integer(0, kComponentPositionMax) : kComponentPositionMax + 1;
    std::tuple place(position, to_lower(component.name), id);
    ordered.emplace(std::move(place), std::move(component));
  }
  if (ordered.size() > kComponentsMax)
    all.fail("a page has at most " + std::to_string(kComponentsMax) + " components");
  std::vector<Component> components;
  for (auto& [place, component] : ordered) components.push_back(std::move(component));
  return components;
}

void read_copy_location(const ValueReader& value, PageSettings& settings) {
  constexpr std::string_view kScheme = "s3://";
  const std::string text = value.text(1, kPageUrlCharsMax);
  const std::string path = text.starts_with(kScheme) ? text.substr(kScheme.size()) : "";
  const std::size_t slash = std::min(path.find('/'), path.size());
  settings.bucket = path.substr(0, slash);
  settings.folder = path.substr(std::min(slash + 1, path.size()));
  if (!settings.folder.empty() && !settings.folder.ends_with('/')) settings.folder += '/';
  const auto fits = [](char c) {
    return is_letter(c) || is_digit(c) || c == '-' || c == '_' || c == '.' || c == '/';
  };
  if (settings.bucket.size() < 3 || settings.bucket != to_lower(settings.bucket) ||
      !std::ranges::all_of(path, fits) || path.contains("//") || path.contains("/.")) {
    value.fail("expected a bucket in lower case, such as s3://acme-status or s3://acme/status");
  }
}

}  // namespace

const Component* PageSettings::find(std::string_view id) const {
  const auto found = std::ranges::find(components, id, &Component::id);
  return found == components.end() ? nullptr : &*found;
}

std::string PageSettings::url_of(std::string_view public_incident) const {
  return url + '/' + incident_page_path(public_incident);
}

std::string incident_page_path(std::string_view id) {
  return crdt::concat("incidents/", id, ".html");
}

PageSettings read_page_settings(const ValueReader& root) {
  root.expect_keys({"components", "publishers", "remind_after", "s3", "title", "url", "zone"});
  if (!root["title"].present())
    root["title"].fail("is missing; expected a name such as Acme Status");
  PageSettings settings{root["title"].text(1, kPageNameCharsMax), read_page_url(root["url"]),
                        read_components(root["components"])};
  settings.zone = oncall::read_zone(root, settings.zone);
  incident::read_permission(root["publishers"], true, settings.publishers);
  if (const ValueReader delay = root["remind_after"]; oncall::is_never(delay)) {
    settings.remind_after = {};
  } else if (delay.present()) {
    settings.remind_after = oncall::read_delay(delay, std::chrono::seconds(1));
  }
  if (root["s3"].present()) read_copy_location(root["s3"], settings);
  return settings;
}

crdt::Result<std::optional<PageSettings>> load_page_settings(FeatureContext& context) {
  const auto document = context.copy_of(std::string(kPageSettingsDocument));
  if (!document) return document.error();
  if (config_value(*document) == "null") return std::optional<PageSettings>();
  auto settings = parse_stored(config_value(*document), read_page_settings);
  if (!settings) return settings.error();
  return std::optional(*std::move(settings));
}

}  // namespace slack::status_page
