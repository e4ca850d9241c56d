#include "node/migrate/reader.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/form.h"
#include "slack/runtime/feature/refusal.h"

namespace node::migrate {
namespace {

using nlohmann::json;
using slack::child;
using slack::string_at;

constexpr std::size_t kPagesMax = 10'000;

std::string without_query(const std::string& target) { return target.substr(0, target.find('?')); }

bool is_refused_feature(int status) {
  return (status >= 402 && status <= 404) || status == 410 || status == 422;
}

std::string refusal_text(const HttpAnswer& answer) {
  const std::string said = slack::reason_in(answer.body, {});
  std::string text = "HTTP " + std::to_string(answer.status);
  if (!said.empty()) text += " (" + said + ')';
  if (answer.status == 401 || answer.status == 403) {
    text +=
        ". The key has expired, is for another region, or may not read the whole configuration. "
        "Check --token-file";
  } else if (answer.status == 404 || answer.status / 100 == 3) {
    text += ". Check that --url is the address of the API, and not that of the web site";
  }
  return text;
}

// Only the query of a link is used, so the key goes to no other address. A server behind a proxy
// often does not know its own. Parameters that the link lacks are kept.
std::string with_query_of(const std::string& link, const std::string& target) {
  std::string query = link.substr(std::min(link.find('?'), link.size() - 1) + 1);
  const std::string given = '&' + query;
  for (std::size_t at = target.find('?'); at != target.npos;) {
    const std::size_t end = target.find('&', at + 1);
    const std::string field = target.substr(at + 1, end - at - 1);
    if (!given.contains('&' + field.substr(0, field.find('=') + 1))) query += '&' + field;
    at = end;
  }
  return without_query(target) + '?' + query;
}

// Returns "" after the last page. PagerDuty says "more", and the others give a link.
std::string next_target(const std::string& first, const json& page, std::size_t count) {
  if (slack::true_at(page, "more")) return with_query_of("?offset=" + std::to_string(count), first);
  const std::string link = string_at(page, "next") + string_at(child(page, "paging"), "next");
  return link.empty() ? "" : with_query_of(link, first);
}

}  // namespace

void Reader::fail(const std::string& target, const std::string& reason) {
  if (!error_) error_ = crdt::Error("cannot read " + without_query(target) + ": " + reason);
}

void Reader::attempt(const std::function<void()>& read) {
  if (error_) return;
  read();
  if (!error_ || is_key_refused_) return;
  skipped_.push_back(error_->message);
  error_.reset();
}

json Reader::get(const std::string& target, const std::string& feature) {
  if (error_) return nullptr;
  const auto answer = fetch_(target);
  if (!answer) {
    fail(target, answer.error().message);
  } else if (!feature.empty() && is_refused_feature(answer->status)) {
    unread_[feature] = answer->status;
  } else if (answer->status / 100 != 2) {
    is_key_refused_ = answer->status == 401;
    fail(target, refusal_text(*answer));
  } else if (auto body = slack::parse_json(answer->body); body && body->is_object()) {
    audit_.check(without_query(target), *body);
    return *std::move(body);
  } else {
    fail(target, "the response is not a JSON object. Check that --url is the address of the API");
  }
  return nullptr;
}

json Reader::list(const std::string& target, std::string_view key, const std::string& feature) {
  json items = json::array();
  std::set<std::string> seen;
  for (std::string next = target; !next.empty();) {
    // A list must not end in the middle.
    const json page = get(next, seen.empty() ? feature : "");
    if (page.is_null()) break;
    if (!child(page, key).is_array()) {
      fail(target, "the response has no list \"" + std::string(key) +
                       "\". Check that --url belongs to the product that you named");
      break;
    }
    for (const json& item : child(page, key)) items.push_back(item);
    seen.insert(next);
    next = next_target(target, page, items.size());
    if (seen.contains(next) || seen.size() >= kPagesMax) fail(target, "its pages do not end");
  }
  return items;
}

std::string path_of(std::string_view collection, const json& item) {
  const std::string id = slack::form_encode("", string_at(item, "id")).substr(1);
  return std::string(collection) + '/' + (id.find_first_not_of('.') == id.npos ? "-" : id);
}

std::optional<crdt::WallTime> instant_at(const json& object, std::string_view key) {
  return slack::parse_rfc3339(string_at(object, key));
}

std::int64_t count_at(const json& object, std::string_view key, std::int64_t fallback) {
  return std::clamp<std::int64_t>(slack::number_at(object, key).value_or(fallback), 0,
                                  1'000'000'000);
}

std::string id_at(const json& object, std::string_view key) {
  return string_at(object, key) + string_at(child(object, key), "id");
}

bool is_disabled(const json& object) { return child(object, "enabled") == false; }

json sorted_by(json list, std::string_view key) {
  if (!list.is_array()) return json::array();
  std::ranges::stable_sort(list.get_ref<json::array_t&>(), {},
                           [&](const json& item) { return count_at(item, key); });
  return list;
}

}  // namespace node::migrate
