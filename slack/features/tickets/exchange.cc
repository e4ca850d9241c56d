#include "slack/features/tickets/exchange.h"

#include <algorithm>
#include <utility>

#include "crdt/base/parse_integer.h"
#include "crdt/base/request_id.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/base64.h"
#include "slack/base/text/form.h"
#include "slack/base/text/placeholders.h"
#include "slack/base/text/typed_text.h"
#include "slack/base/text/url.h"
#include "slack/runtime/feature/isolation.h"
#include "slack/runtime/feature/refusal.h"

namespace slack::tickets {
namespace {

constexpr std::size_t kAnswerBytesMax = 8 << 20;  // A page of 50 long issues.
constexpr std::size_t kTicketUrlBytesMax = 1'000;
constexpr std::size_t kReasonPartsMax = 5;
constexpr std::chrono::seconds kThrottledWait{60};  // If the tracker names no time.
constexpr std::string_view kHeaderPath = "header:";

const nlohmann::json& value_at_path(const nlohmann::json& root, std::string_view path) {
  const nlohmann::json* value = &root;
  while (!path.empty()) {
    const std::string_view step = path.substr(0, path.find('.'));
    path.remove_prefix(std::min(step.size() + 1, path.size()));
    const auto index = crdt::parse_integer<std::size_t>(step);
    const bool is_item = index && value->is_array() && *index < value->size();
    value = is_item ? &(*value)[*index] : &child(*value, step);
  }
  return *value;
}

std::string text_at_path(const nlohmann::json& root, std::string_view path) {
  const nlohmann::json& value = value_at_path(root, path);
  if (value.is_string()) return value.get<std::string>();
  return value.is_null() || value.is_structured() ? "" : json_text(value);
}

template <class Lookup>
std::string fill_template(std::string_view pattern, const Lookup& value_of) {
  std::string out;
  for_each_placeholder(pattern, [&](std::string_view before, std::string_view name) {
    out += before;
    if (!name.empty()) out += value_of(name);
  });
  return out;
}

// Values go into the tree and not into its text, so they cannot add members. Empty members are
// left out.
template <class Lookup>
nlohmann::json fill_tree(const nlohmann::json& pattern, const Lookup& value_of) {
  if (pattern.is_string()) return fill_template(pattern.get_ref<const std::string&>(), value_of);
  if (!pattern.is_structured()) return pattern;
  nlohmann::json out(pattern.type());
  for (const auto& item : pattern.items()) {
    nlohmann::json value = fill_tree(item.value(), value_of);
    if (pattern.is_array()) {
      out.push_back(std::move(value));
    } else if (!value.is_string() || !value.get_ref<const std::string&>().empty()) {
      out[item.key()] = std::move(value);
    }
  }
  return out;
}

const AnswerRule* first_match(const std::vector<AnswerRule>& rules, const nlohmann::json& value,
                              const HttpResult& result = {}) {
  for (const AnswerRule& rule : rules) {
    Labels labels;
    for (const auto& [path, patterns] : rule.when) {
      std::string text = path.starts_with(kHeaderPath)
                             ? std::string(header_in(result, path.substr(kHeaderPath.size())))
                             : text_at_path(value, path);
      if (!text.empty()) labels.emplace(path, std::move(text));
    }
    if (matches_labels(rule.when, labels)) return &rule;
  }
  return nullptr;
}

// Trackers give a message, a list of them, or messages by the name of a field.
void add_reason_parts(const nlohmann::json& value, const std::string& name,
                      std::vector<std::string>& parts) {
  if (value.is_string() && parts.size() < kReasonPartsMax)
    parts.push_back((name.empty() ? "" : name + ": ") + value.get<std::string>());
  if (!value.is_structured()) return;
  for (const auto& item : value.items())
    add_reason_parts(item.value(), value.is_object() ? item.key() : name, parts);
}

std::string login_of(const incident::TrackerSettings& settings) {
  return to_base64(settings.user + ':' + settings.token);
}

std::string refusal_text(const Connection& connection, TrackerAnswer::Kind kind,
                         const HttpResult& result, const nlohmann::json& body) {
  const std::string& title = connection.tracker->title;
  // With another status, the body is about something else, such as a project that is not found.
  if (kind == TrackerAnswer::Kind::kBadToken && result.status != 401)
    return title + " refuses the token, which is wrong or has expired";
  std::vector<std::string> parts;
  for (const std::string& path : connection.tracker->reasons)
    add_reason_parts(value_at_path(body, path), "", parts);
  HttpResult shown;
  shown.reason = reason_in(parts.empty() ? result.body : json_text(parts),
                           {connection.settings.token, login_of(connection.settings)});
  const char* verb = kind == TrackerAnswer::Kind::kBadToken ? " refuses the token with"
                     : kind == TrackerAnswer::Kind::kThrottled
                         ? " is at its rate limit, and answered"
                         : " answered";
  return with_reason(crdt::concat(title, verb, " HTTP ", std::to_string(result.status)), shown);
}

TrackerAnswer::Kind kind_of_answer(const HttpResult& result, const AnswerRule* rule) {
  using Kind = TrackerAnswer::Kind;
  const int status = result.status;
  const std::string_view means = rule == nullptr ? "status" : std::string_view(rule->means);
  const bool asks_to_wait = status == 403 && result.retry_after.count() > 0;
  if (means == "throttled" || status == 429 || asks_to_wait) return Kind::kThrottled;
  // A POST that gets 303 has been carried out.
  if (means == "unavailable" || status >= 500 || status == 408 || status == 303)
    return Kind::kUnavailable;
  if (means == "bad_token" || status == 401) return Kind::kBadToken;
  if (means == "no_due_date") return Kind::kNoDueDate;
  if (means == "refused") return Kind::kRefused;
  if (status / 100 == 2) return Kind::kOk;
  return means == "missing" || status == 404 ? Kind::kMissing : Kind::kRefused;
}

std::string tracker_origin(std::string_view url) {
  std::string origin = to_lower(server_of_url(url));
  if (origin.ends_with(origin.starts_with("https:") ? ":443" : ":80"))
    origin.erase(origin.rfind(':'));
  return origin;
}

bool is_canceling_outcome(const Connection& connection, const std::string& name) {
  const std::string lower = to_lower(name);
  const auto matches = [&](const std::string& pattern) {
    return matches_pattern(to_lower(pattern), lower);
  };
  return std::ranges::any_of(connection.tracker->canceled_as, matches) ||
         std::ranges::any_of(connection.settings.canceled_as, matches);
}

// A name can be translated, or stand for types of several projects. Returns "" if none fits.
std::string issue_type_id_in(const Connection& connection, const nlohmann::json& types) {
  std::vector<std::string> names{connection.settings.issue_type};
  const Tracker& tracker = *connection.tracker;
  if (equal_ignoring_case(names.front(), tracker.issue_type))
    names.insert(names.end(), tracker.issue_type_names.begin(), tracker.issue_type_names.end());
  for (const std::string& name : names) {
    for (const nlohmann::json& type : types) {
      if (equal_ignoring_case(text_at_path(type, "name"), name)) return text_at_path(type, "id");
    }
  }
  return "";
}

}  // namespace

std::optional<Connection> Connection::of(const incident::TrackerSettings& settings) {
  const auto found = trackers().find(settings.kind);
  if (found == trackers().end()) return std::nullopt;
  return Connection{&found->second, settings};
}

std::string Connection::identity() const {
  const crdt::RequestId hash =
      crdt::request_id_of({settings.kind, to_lower(settings.url), to_lower(settings.project)});
  return to_string(hash).substr(0, 16);
}

std::string TrackerAnswer::public_error() const { return std::string(without_reason(error)); }

HttpCall call_for(const Connection& connection, const RequestTemplate& request, Values values) {
  const incident::TrackerSettings& settings = connection.settings;
  values["project"] = settings.project;
  values.try_emplace("issue_type", settings.issue_type);
  const auto plain = [&](std::string_view name) { return values[std::string(name)]; };
  // The settings admit only a project whose name is safe in a path.
  const auto in_url = [&](std::string_view name) {
    return name == "project_path" ? settings.project : form_encode("", plain(name)).substr(1);
  };
  HttpCall call{.url = settings.url + fill_template(request.path, in_url),
                .body = request.body ? json_text(fill_tree(*request.body, plain)) : "",
                .method = request.body ? "POST" : "GET",
                .timeout = kTrackerTimeout,
                .response_bytes_max = kAnswerBytesMax,
                .secrets = {settings.token}};
  const auto secret = [&](std::string_view name) {
    return name == "login" ? login_of(settings) : settings.token;
  };
  for (const auto& [name, pattern] : connection.tracker->headers)
    call.headers.emplace_back(name, fill_template(pattern, secret));
  call.headers.insert(call.headers.end(), request.headers.begin(), request.headers.end());
  return call;
}

Values marker_values(const Connection& connection, const std::string& marker) {
  std::string uuid = to_string(crdt::request_id_of({marker, connection.identity()}));
  uuid[12] = '4';  // The version and the variant of a random UUID.
  uuid[16] = '8';
  for (const std::size_t dash : {8U, 13U, 18U, 23U}) uuid.insert(dash, 1, '-');
  return {{"marker", marker}, {"uuid", uuid}};
}

std::optional<std::string> redirect_target(std::string_view url, std::string_view location) {
  location = trim(location.substr(0, location.find('#')));
  const std::string_view server = server_of_url(url);
  const std::size_t mark = location.find_first_of(":/?");
  std::string target(location);
  if (location.starts_with("//")) {
    target.insert(0, server.substr(0, server.find('/')));
  } else if (location.starts_with('/')) {
    target.insert(0, server);
  } else if (mark == location.npos || location[mark] != ':') {
    const std::string_view path = url.substr(0, url.find('?'));
    target.insert(0, location.starts_with('?') ? path : path.substr(0, path.rfind('/') + 1));
  }
  if (!is_web_address(target) || tracker_origin(target) != tracker_origin(url)) return std::nullopt;
  return target;
}

std::string_view header_in(const HttpResult& result, std::string_view name) {
  for (const auto& [known, value] : result.headers) {
    if (known == name) return value;
  }
  return {};
}

TrackerAnswer read_answer(const Connection& connection, const RequestTemplate& request,
                          const HttpResult& result) {
  using Kind = TrackerAnswer::Kind;
  const std::string& title = connection.tracker->title;
  if (result.status == 0)
    return {result.unsent ? Kind::kUnsent : Kind::kUnreachable,
            title + " did not answer: " + single_line(result.error)};
  const nlohmann::json body = parse_json(result.body).value_or(nullptr);
  const AnswerRule* rule = first_match(connection.tracker->errors, body, result);
  TrackerAnswer answer{.kind = kind_of_answer(result, rule), .wait = result.retry_after};
  if (answer.kind == Kind::kThrottled && answer.wait.count() <= 0)
    answer.wait = std::max(kThrottledWait, rule == nullptr ? kThrottledWait : rule->wait);
  answer.wait = std::min(answer.wait, kThrottledWaitMax);
  if (answer.kind != Kind::kOk) {
    answer.error = refusal_text(connection, answer.kind, result, body);
  } else if (body.is_structured()) {
    answer.value = value_at_path(body, request.at);
  } else {
    return {Kind::kUnavailable, "The answer from " + title + " is not JSON. Check the url"};
  }
  return answer;
}

std::optional<incident::TicketLink> link_in(const Connection& connection,
                                            const nlohmann::json& ticket) {
  bool is_complete = true;
  const auto value_of = [&](std::string_view path) {
    std::string text = path == "base_url" ? connection.site : text_at_path(ticket, path);
    is_complete &= !text.empty();
    return text;
  };
  const Tracker& tracker = *connection.tracker;
  incident::TicketLink link{fill_template(tracker.ticket_url, value_of),
                            fill_template(tracker.ticket_name, value_of), connection.identity(),
                            fill_template(tracker.ticket_id, value_of)};
  const bool is_safe = is_web_address(link.url) && link.url.size() <= kTicketUrlBytesMax &&
                       is_name(link.id) && !link.id.starts_with('.') &&
                       is_name(std::string_view(link.name).substr(link.name.starts_with('#')));
  return is_complete && is_safe ? std::optional(std::move(link)) : std::nullopt;
}

bool has_marker(const nlohmann::json& ticket, const std::string& marker) {
  return json_text(ticket).contains(marker);
}

std::optional<incident::TicketLink> find_marked(const Connection& connection,
                                                const nlohmann::json& list,
                                                const std::string& marker) {
  const std::string uuid = marker_values(connection, marker).at("uuid");
  std::optional<incident::TicketLink> oldest;
  for (const nlohmann::json& ticket : list) {
    auto link = link_in(connection, ticket);
    if (link && (link->id == uuid || has_marker(ticket, marker))) oldest = std::move(link);
  }
  return oldest;
}

TicketState state_of(const Connection& connection, const nlohmann::json& ticket) {
  const Tracker& tracker = *connection.tracker;
  if (ticket.is_null()) return TicketState::kMissing;
  const AnswerRule* rule = first_match(tracker.states, ticket);
  if (rule == nullptr) return TicketState::kOpen;
  if (rule->means == "missing") return TicketState::kMissing;
  const bool is_dropped = std::ranges::any_of(tracker.outcomes, [&](const std::string& path) {
    return is_canceling_outcome(connection, text_at_path(ticket, path));
  });
  return rule->means == "done" && !is_dropped ? TicketState::kDone : TicketState::kCanceled;
}

crdt::Result<Values> project_in(const Connection& connection, const nlohmann::json& project) {
  const Tracker& tracker = *connection.tracker;
  std::string id = fill_template(
      tracker.project_id, [&](std::string_view path) { return text_at_path(project, path); });
  if (id.empty())
    return crdt::Error(tracker.title + " shows this token no project " +
                       connection.settings.project);
  if (const AnswerRule* problem = first_match(tracker.project_problems, project))
    return crdt::Error(tracker.title + " takes no tickets there, because " + problem->means);
  Values values{{"project_id", std::move(id)}};
  if (tracker.project_types.empty()) return values;
  const std::string type =
      issue_type_id_in(connection, value_at_path(project, tracker.project_types));
  // Without an id, the tracker gets the name, which it may know untranslated.
  if (type.empty()) return values;
  values["issue_type_id"] = type;
  values["issue_type"] = "";
  return values;
}

}  // namespace slack::tickets
