#include "tests/node/migrate/fake_api.h"

#include <algorithm>
#include <sstream>

#include "slack/base/text/calendar.h"
#include "slack/base/text/form.h"

namespace tests::migrate {
namespace {

const char* word_of(Kind kind) {
  return kind == Kind::kOpsgenie ? "opsgenie" : kind < Kind::kOpsgenie ? "pagerduty" : "oncall";
}

std::string value_in(const Query& query, const std::string& name,
                     const std::string& fallback = "") {
  return query.contains(name) ? query.at(name) : fallback;
}

bool is_list(const std::string& path) {
  static const std::set<std::string> kLists{"users",
                                            "notification_rules",
                                            "teams",
                                            "members",
                                            "schedules",
                                            "overrides",
                                            "custom_shifts",
                                            "escalation_policies",
                                            "services",
                                            "event_orchestrations",
                                            "rulesets",
                                            "maintenance_windows",
                                            "contacts",
                                            "notification-rules",
                                            "forwarding-rules",
                                            "escalations",
                                            "routing-rules",
                                            "integrations",
                                            "alert",
                                            "notification",
                                            "maintenance",
                                            "personal_notification_rules",
                                            "on_call_shifts",
                                            "shift_swaps",
                                            "escalation_chains",
                                            "routes",
                                            "rules",
                                            "incidents",
                                            "alerts",
                                            "log_entries",
                                            "recipients",
                                            "alert_groups"};
  return kLists.contains(path.substr(path.rfind('/') + 1));
}

}  // namespace

FakeApi::FakeApi(const std::string& word)
    : product(*std::ranges::find(node::migrate::kProducts, word, &node::migrate::Product::word)) {
  objects["/v2/heartbeats"] = {{"data", {{"heartbeats", json::array()}}}};
}

FakeApi::FakeApi(const Plan& plan) : FakeApi(word_of(plan.kind)) {
  for (const char digit : std::string("012345"))
    add_user({'U', digit}, std::string{'u', digit} + "@example.com");
  add_schedule("S1", plan);
}

void FakeApi::add_user(const std::string& id, const std::string& email) {
  const char* path = product.word == "pagerduty"  ? "/users"
                     : product.word == "opsgenie" ? "/v2/users"
                                                  : "/api/v1/users";
  lists[path].push_back({{"id", id}});
  if (product.word != "opsgenie") lists[path].back()["email"] = email;
  if (product.word != "pagerduty") lists[path].back()["username"] = email;
}

void FakeApi::load(const std::string& text) {
  const json all = json::parse(text);
  for (const auto& [path, value] : all.items()) {
    if (value.is_object()) objects[path] = value;
    for (const json& item : value.is_array() ? value : json()) lists[path].push_back(item);
  }
}

node::HttpAnswer FakeApi::refusal(int status, const std::string& message) const {
  const json body = product.word == "pagerduty"
                        ? json{{"error", {{"message", message}, {"code", 2001}}}}
                    : product.word == "opsgenie" ? json{{"message", message}, {"took", 0}}
                                                 : json{{"detail", message}};
  node::HttpAnswer answer{status, {}, body.dump()};
  if (status == 429 && product.word != "opsgenie")
    answer.headers = {{product.word == "oncall" ? "retry-after" : "ratelimit-reset", "1"}};
  return answer;
}

// Leaves out what a request must ask for.
json FakeApi::trimmed(const std::string& path, const Query& query, json items) const {
  const auto includes = [&](const std::string& key) {
    return (',' + value_in(query, "include[]") + ',').contains(',' + key + ',');
  };
  const auto only_references = [&](const char* key) {
    for (json& item : items) {
      if (includes(key) || !item.contains(key)) continue;
      for (json& one : item[key]) one = {{"id", one["id"]}};
    }
  };
  only_references("contact_methods");
  only_references("integrations");
  for (json& item : items) {
    if (path == "/v2/schedules" && value_in(query, "expand") != "rotation") item.erase("rotations");
    constexpr const char* kAutoPause = "auto_pause_notifications_parameters";
    if (!includes(kAutoPause)) item.erase(kAutoPause);
  }
  std::erase_if(items.get_ref<json::array_t&>(), [&](const json& item) {
    if (path.ends_with("/notification_rules"))
      return item.value("urgency", "") == "low" && value_in(query, "urgency") != "all";
    if (item.contains("swap_start"))
      return item["swap_start"] < value_in(query, "starting_after", "9999");
    return query.contains("schedule_id") && item.value("schedule", "") != query.at("schedule_id");
  });
  return items;
}

json FakeApi::page_of(const std::string& path, const Query& query, json items) const {
  const bool is_oncall = product.word == "oncall";
  const bool is_paged = product.word != "opsgenie" || path == "/v2/users";
  const int size =
      is_paged ? std::min(std::stoi(value_in(query, is_oncall ? "perpage" : "limit", "25")), 100)
               : 100'000;
  const int page = std::stoi(value_in(query, "page", "1"));
  const int first = is_oncall ? (page - 1) * size : std::stoi(value_in(query, "offset", "0"));
  const auto count = static_cast<int>(items.size());
  const bool has_more = first + size < count;
  items =
      json(items.begin() + std::min(first, count), items.begin() + std::min(first + size, count));
  if (product.word == "pagerduty") {
    const std::string key =
        path == "/event_orchestrations" ? "orchestrations" : path.substr(path.rfind('/') + 1);
    return {
        {key, items}, {"limit", size}, {"offset", first}, {"more", has_more}, {"total", nullptr}};
  }
  // A server behind a proxy names a host that its clients cannot reach.
  Query next = query;
  next[is_oncall ? "page" : "offset"] = std::to_string(is_oncall ? page + 1 : first + size);
  std::string link = "http://engine.invalid" + path;
  for (const auto& [name, value] : next)
    link.append(name == next.begin()->first ? "?" : "&").append(slack::form_encode(name, value));
  if (is_oncall)
    return {{"results", items}, {"count", count}, {"next", has_more ? json(link) : json()}};
  return {{"data", items}, {"paging", has_more ? json{{"next", link}} : json::object()}};
}

node::HttpAnswer FakeApi::answer(const std::string& target, const std::string& authorization) {
  const std::string scheme = product.word == "pagerduty"  ? "Token token="
                             : product.word == "opsgenie" ? "GenieKey "
                                                          : "";
  if (++requests > key_expires_after || authorization != scheme + kApiKey)
    return refusal(product.word == "oncall" ? 403 : 401, "Invalid token.");
  if (requests == limited_request) return refusal(429, "Rate Limit Exceeded");
  std::string path = target.substr(0, target.find('?'));
  const std::string encoded = target.substr(std::min(path.size() + 1, target.size()));
  if (path.ends_with('/')) path.pop_back();
  Query query;
  std::istringstream pieces(encoded);
  for (std::string piece; std::getline(pieces, piece, '&');) {  // A name can be repeated.
    const auto form = slack::Form::parse(piece);
    for (const auto& [name, value] : form.value().fields()) {
      std::string& values = query[std::string(name)];
      values.append(values.empty() ? "" : ",").append(value);
    }
  }
  if (statuses.contains(path)) return refusal(statuses.at(path), "Refused");
  const bool is_ours =
      (product.word == "oncall") == path.starts_with("/api/v1/") &&
      (product.word == "opsgenie") == (path.starts_with("/v2/") || path.starts_with("/v1/"));
  json found = computed.contains(path)  ? computed.at(path)(query)
               : objects.contains(path) ? objects.at(path)
               : lists.contains(path)   ? lists.at(path)
               : is_list(path)          ? json::array()
                                        : json();
  if (found.is_null() || !is_ours) return refusal(computed.contains(path) ? 400 : 404, "Not Found");
  if (found.is_array()) found = page_of(path, query, trimmed(path, query, std::move(found)));
  return {200, {}, found.dump()};
}

node::migrate::Fetch FakeApi::fetch() {
  return [this](const std::string& target) {
    return answer(target, std::string(product.scheme) + kApiKey);
  };
}

crdt::Result<node::migrate::Migration> FakeApi::migrate(const std::string& from, int days) {
  const crdt::WallTime start = slack::parse_rfc3339(from).value_or(crdt::WallTime());
  return node::migrate::migrate(product, fetch(),
                                {{start, start + std::chrono::days(days)}, start});
}

std::string FakeApi::listen() {
  server_.emplace([this](int socket, int) {
    constexpr std::string_view kHeader = "\r\nAuthorization: ";
    for (std::string head; (head = read_until(socket, "\r\n\r\n")).ends_with("\r\n\r\n");) {
      const std::size_t key = head.find(kHeader) + kHeader.size();
      const node::HttpAnswer reply = head.starts_with("GET ")
                                         ? answer(head.substr(4, head.find(' ', 4) - 4),
                                                  head.substr(key, head.find('\r', key) - key))
                                         : refusal(405, "This key can only read.");
      std::string text = "HTTP/1.1 " + std::to_string(reply.status) +
                         " X\r\nContent-Length: " + std::to_string(reply.body.size());
      for (const auto& [name, value] : reply.headers)
        text.append("\r\n").append(name).append(": ").append(value);
      write_all(socket, text + "\r\n\r\n" + reply.body);
    }
  });
  return "http://127.0.0.1:" + std::to_string(server_->port());
}

absl::Time parse_time(const std::string& text) {
  absl::Time time;
  absl::ParseTime(text.size() == 10 ? "%Y-%m-%d" : absl::RFC3339_full, text, &time, nullptr);
  return time;
}

}  // namespace tests::migrate
