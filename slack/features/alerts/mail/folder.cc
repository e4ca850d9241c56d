#include "slack/features/alerts/mail/folder.h"

#include <re2/re2.h>
#include <algorithm>
#include <nlohmann/json.hpp>

#include "crdt/base/parse_integer.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/english_date.h"
#include "slack/base/text/typed_text.h"
#include "slack/features/alerts/mail/message.h"
#include "slack/features/alerts/mail/settings.h"

namespace slack::alerts {
namespace {

constexpr std::uint64_t kSearchedAtOnce = 1000;  // libcurl cuts a longer answer without an error.
constexpr std::size_t kMessagesPerPass = 100;
constexpr std::size_t kMovedAtOnce = 500;
// A message stays for this long unless all peers have its alert. If this peer is lost meanwhile,
// another reads the message.
constexpr std::chrono::seconds kReplicationWait{5};

// A server compares dates in its own zone.
std::string search_date(crdt::WallTime time) {
  return day_month_year(time - std::chrono::hours(12), '-');
}

}  // namespace

std::optional<std::uint32_t> status_item(std::string_view response, std::string_view name) {
  const std::string items = to_lower(response.substr(response.rfind('(') + 1));
  const std::size_t at = items.find(to_lower(name) + ' ');
  if (at == items.npos) return std::nullopt;
  const std::string_view rest = std::string_view(items).substr(at + name.size() + 1);
  return crdt::parse_integer<std::uint32_t>(rest.substr(0, rest.find_first_of(" )")));
}

std::optional<std::vector<std::uint32_t>> search_results(std::string_view response) {
  static const re2::RE2 kLine(R"((?im)^\* SEARCH([ \d]*)\r?\n)");
  static const re2::RE2 kNumber(R"( +(\d+))");
  re2::StringPiece lines(response.data(), response.size());
  std::optional<std::vector<std::uint32_t>> all;
  for (re2::StringPiece numbers; re2::RE2::FindAndConsume(&lines, kLine, &numbers);) {
    if (!all) all.emplace();
    for (std::uint32_t uid = 0; re2::RE2::Consume(&numbers, kNumber, &uid);) all->push_back(uid);
  }
  if (all) std::ranges::sort(*all);
  return all;
}

MailFolder::MailFolder(FeatureContext& context, oncall::ProviderSettings settings, Store store,
                       OnEnd on_end)
    : context_(context),
      settings_(std::move(settings)),
      store_(std::move(store)),
      on_end_(std::move(on_end)) {}

void MailFolder::read(crdt::WallTime since) {
  is_reading_ = true;
  since_ = since;
  unread_.clear();
  has_more_ = false;
  error_.clear();
  const auto request = token_request(settings_);
  if (!request || (!access_token_.empty() && context_.now().steady < token_expires_))
    return ask_status();
  context_.request(*request, [this](const HttpResult& response) { take_token(response); });
}

void MailFolder::take_token(const HttpResult& response) {
  const nlohmann::json body = parse_json(response.body).value_or(nullptr);
  access_token_ = string_at(body, "access_token");
  if (access_token_.empty()) {
    const std::string code = string_at(body, "error");
    return end("OAuth gave no access token: " +
               (response.status == 0 ? response.error : "HTTP " + std::to_string(response.status)) +
               (is_name(code) ? ", " + code : ""));
  }
  const std::chrono::seconds lifetime(
      std::clamp<std::int64_t>(number_at(body, "expires_in").value_or(600), 0, 3600));
  token_expires_ = context_.now().steady + lifetime / 2;
  ask_status();
}

void MailFolder::ask_status() {
  const std::string folder = '"' + settings_.at("folder") + '"';
  send("", "STATUS " + folder + " (MESSAGES UIDVALIDITY)",
       [this, folder](const HttpResult& answer) {
         const auto count = status_item(answer.body, "MESSAGES");
         const auto validity = status_item(answer.body, "UIDVALIDITY");
         if (!count || !validity) return end("the server cannot open the folder " + folder);
         // The numbers now belong to other messages.
         if (std::exchange(validity_, *validity) != *validity) stored_.clear();
         count_ = *count;
         search(1);
       });
}

// The last range is open, in case the server's count is out of date.
void MailFolder::search(std::uint64_t first) {
  const bool is_last = first + kSearchedAtOnce > count_;
  std::string command = "UID SEARCH UNDELETED SINCE " + search_date(since_);
  if (first > 1 || !is_last)
    command += ' ' + std::to_string(first) + ':' +
               (is_last ? "*" : std::to_string(first + kSearchedAtOnce - 1));
  send(folder_path(), command, [this, first, is_last](const HttpResult& answer) {
    const auto found = search_results(answer.body);
    if (!found && (answer.status != 200 || count_ > 0))
      return end("the server has refused to search the folder");
    for (const std::uint32_t uid : found.value_or(std::vector<std::uint32_t>())) {
      if (!stored_.contains(uid) && unread_.size() < kMessagesPerPass) unread_.push_back(uid);
    }
    has_more_ = unread_.size() == kMessagesPerPass;
    is_last || has_more_ ? fetch() : search(first + kSearchedAtOnce);
  });
}

void MailFolder::fetch() {
  if (unread_.empty()) return move(true);
  const std::uint32_t uid = unread_.front();
  unread_.pop_front();
  const std::string message =
      "/;UID=" + std::to_string(uid) + "/;PARTIAL=0." + std::to_string(kMailReadBytesMax);
  send(folder_path() + message, "", [this, uid](const HttpResult& answer) {
    if (answer.status != 200) {
      error_ = "the server does not return the message with the UID " + std::to_string(uid);
    } else if (const auto done = store_(answer.body)) {
      stored_[uid] = {context_.log_head(), context_.now().steady};
    } else {
      error_ = done.error().message;
      unread_.clear();  // A resolution must not overtake its alert.
    }
    fetch();
  });
}

void MailFolder::move(bool may_create) {
  std::vector<std::uint32_t> uids;
  std::string set;
  for (const auto& [uid, stored] : stored_) {
    const bool is_safe = stored.at + kReplicationWait <= context_.now().steady ||
                         context_.all_peers_hold(stored.row);
    if (!is_safe || uids.size() == kMovedAtOnce) break;
    uids.push_back(uid);
    set.append(set.empty() ? "" : ",").append(std::to_string(uid));
  }
  if (uids.empty()) return end(error_);
  const std::string folder = '"' + settings_.at("done_folder") + '"';
  send(folder_path(), "UID MOVE " + set + ' ' + folder, [=, this](const HttpResult& answer) {
    if (answer.status == 200) {
      for (const std::uint32_t uid : uids) stored_.erase(uid);
      return end(error_);
    }
    if (!may_create) return end("the server refuses to move messages to the folder " + folder);
    send("", "CREATE " + folder, [this](const HttpResult&) { move(false); });
  });
}

void MailFolder::end(const std::string& error) {
  is_reading_ = false;
  on_end_(error, has_more_ && error.empty());
}

void MailFolder::send(const std::string& path, std::string command, const OnHttpResult& on_answer) {
  context_.request({.url = settings_.url + '/' + path,
                    .body = std::move(command),
                    .timeout = std::chrono::seconds(30),
                    .response_bytes_max = kMailReadBytesMax,
                    .mailbox = login_of(settings_, access_token_)},
                   [this, on_answer](const HttpResult& answer) {
                     if (answer.status == 200 || answer.status == 404) return on_answer(answer);
                     if (answer.status == 401) access_token_.clear();
                     end(answer.error.empty() ? "there was no answer" : answer.error);
                   });
}

std::string MailFolder::folder_path() const {
  std::string path;
  for (const char c : settings_.at("folder")) path += c == ' ' ? "%20" : std::string(1, c);
  return path + ";UIDVALIDITY=" + std::to_string(validity_);
}

}  // namespace slack::alerts
