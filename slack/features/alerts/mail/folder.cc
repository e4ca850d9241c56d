#include "slack/features/alerts/mail/folder.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/english_date.h"
#include "slack/features/alerts/mail/message.h"
#include "slack/features/alerts/mail/settings.h"
#include "slack/runtime/feature/refusal.h"

namespace slack::alerts {
namespace {

constexpr std::uint64_t kSearchedAtOnce = 1000;  // libcurl cuts a longer answer without an error.
constexpr std::size_t kMessagesPerPass = 100;
constexpr std::size_t kMovedAtOnce = 500;
// After this many failed fetches, a message no longer holds up the later ones.
constexpr int kFetchesBeforeSkip = 4;
// A message stays for this long unless all peers have its alert. If this peer is lost meanwhile,
// another reads the message.
constexpr std::chrono::seconds kReplicationWait{5};

// A server compares dates in its own zone.
std::string search_date(crdt::WallTime time) {
  return day_month_year(time - std::chrono::hours(12), '-');
}

std::string imap_quoted(const std::string& folder) { return '"' + folder + '"'; }

}  // namespace

MailFolder::MailFolder(FeatureContext& context, oncall::ProviderSettings settings, Store store)
    : context_(context), settings_(std::move(settings)), store_(std::move(store)) {}

void MailFolder::read(crdt::WallTime since, OnEnd on_end) { start(since, std::move(on_end)); }

void MailFolder::test(OnEnd on_end) {
  done_folder_.clear();
  start(std::nullopt, std::move(on_end));
}

void MailFolder::start(std::optional<crdt::WallTime> since, OnEnd on_end) {
  on_end_ = std::move(on_end);
  since_ = since;
  unread_.clear();
  const auto request = token_request(settings_);
  if (!request || (!access_token_.empty() && context_.now().steady < token_expires_))
    return find_folder();
  context_.request(*request, [this](const HttpResult& response) { take_token(response); });
}

void MailFolder::take_token(const HttpResult& response) {
  const nlohmann::json body = parse_json(response.body).value_or(nullptr);
  access_token_ = string_at(body, "access_token");
  if (access_token_.empty()) {
    const std::string error = "OAuth gave no access token: ";
    if (response.status == 0) return end(error + response.error);
    return end_refused(with_reason(error + "HTTP " + std::to_string(response.status), response));
  }
  const std::chrono::seconds lifetime(
      std::clamp<std::int64_t>(number_at(body, "expires_in").value_or(600), 0, 3600));
  token_expires_ = context_.now().steady + lifetime / 2;
  find_folder();
}

void MailFolder::find_folder() {
  if (!folder_.empty()) return select();
  send("", "CAPABILITY", [this](const HttpResult& answer) {
    capabilities_ = answer.body;
    locate(settings_.at("folder"), [this](const std::string& name) {
      folder_ = name;
      select();
    });
  });
}

// libcurl selects a folder once per connection. After that, neither STATUS nor SEARCH has to show
// new mail (RFC 3501, 6.3.10), so every pass selects it again.
void MailFolder::select() {
  send("", "SELECT " + imap_quoted(folder_), [this](const HttpResult& answer) {
    const auto selected = selected_folder(answer.body);
    if (!selected)
      return end_refused(with_reason(
          "the server cannot open the folder " + imap_quoted(std::exchange(folder_, "")), answer));
    if (selected_.validity != selected->validity) {
      stored_.clear();
      failed_fetches_.clear();
    }
    selected_ = *selected;
    since_ ? search(1) : prepare_done_folder();
  });
}

// The last range is open, in case the server's count is out of date.
void MailFolder::search(std::uint64_t first) {
  const bool is_last = first + kSearchedAtOnce > selected_.count;
  std::string command = "UID SEARCH UNDELETED SINCE " + search_date(since_.value());
  if (first > 1 || !is_last)
    command += ' ' + std::to_string(first) + ':' +
               (is_last ? "*" : std::to_string(first + kSearchedAtOnce - 1));
  send(folder_path(), command, [this, first, is_last](const HttpResult& answer) {
    const auto found = search_results(answer.body);
    if (!found && (answer.status != 200 || selected_.count > 0))
      return end_refused(with_reason("the server has refused to search the folder", answer));
    for (const std::uint32_t uid : found.value_or(std::vector<std::uint32_t>())) {
      if (!stored_.contains(uid) && unread_.size() < kMessagesPerPass) unread_.push_back(uid);
    }
    pass_.has_more = unread_.size() == kMessagesPerPass;
    if (!is_last && !pass_.has_more) return search(first + kSearchedAtOnce);
    refusals_ = 0;
    std::erase_if(failed_fetches_,
                  [this](const auto& one) { return !std::ranges::contains(unread_, one.first); });
    fetch();
  });
}

void MailFolder::fetch() {
  if (unread_.empty()) return prepare_done_folder();
  const std::uint32_t uid = unread_.front();
  unread_.pop_front();
  const std::string message =
      "/;UID=" + std::to_string(uid) + "/;PARTIAL=0." + std::to_string(kMailReadBytesMax);
  send(folder_path() + message, "", [this, uid](const HttpResult& answer) {
    take_message(uid, answer);
    fetch();
  });
}

// After a failure, the later messages wait, because a resolution must not overtake its alert.
void MailFolder::take_message(std::uint32_t uid, const HttpResult& answer) {
  if (answer.status != 200) {
    pass_.error = with_reason(
        "the server does not return the message with the UID " + std::to_string(uid), answer);
    const int failures = ++failed_fetches_[uid];
    if (failures >= kFetchesBeforeSkip) return;
    pass_.refusals = failures;
    unread_.clear();
  } else if (const auto done = store_(answer.body)) {
    stored_[uid] = {context_.log_head(), context_.now().steady};
  } else {
    pass_.error = done.error().message;
    unread_.clear();
  }
}

// This does not wait for the first message, so that a wrong name shows at once. It follows the
// fetches, and its failure causes no pause, because alerts do not depend on it.
void MailFolder::prepare_done_folder() {
  if (!done_folder_.empty()) return move();
  locate(settings_.at("done_folder"), [this](const std::string& name) {
    if (equal_ignoring_case(name, folder_))
      return end("`folder` and `done_folder` are both " + imap_quoted(name));
    const auto use = [this, name] {
      done_folder_ = name;
      move();
    };
    // If CREATE is refused, the folder may exist already.
    send("", "CREATE " + imap_quoted(name), [this, name, use](const HttpResult& answer) {
      if (answer.status == 200) return use();
      const std::string refusal =
          with_reason("the server refuses to create the folder " + imap_quoted(name), answer);
      send("", "STATUS " + imap_quoted(name) + " (UIDVALIDITY)",
           [this, use, refusal](const HttpResult& found) {
             found.status == 200 ? use() : end(refusal);
           });
    });
  });
}

void MailFolder::move() {
  std::vector<std::uint32_t> uids;
  std::string set;
  for (const auto& [uid, stored] : stored_) {
    const bool is_safe = stored.at + kReplicationWait <= context_.now().steady ||
                         context_.all_peers_hold(stored.row);
    if (!is_safe || uids.size() == kMovedAtOnce) break;
    uids.push_back(uid);
    set.append(set.empty() ? "" : ",").append(std::to_string(uid));
  }
  if (uids.empty()) return end();
  const std::string arguments = set + ' ' + imap_quoted(done_folder_);
  if (!lacks_capability(capabilities_, "MOVE")) return run_move({"UID MOVE " + arguments}, uids);
  std::deque<std::string> commands{"UID COPY " + arguments,
                                   "UID STORE " + set + " +FLAGS.SILENT (\\Deleted)"};
  // A plain EXPUNGE would also remove what a person has marked as deleted.
  if (!lacks_capability(capabilities_, "UIDPLUS")) commands.push_back("UID EXPUNGE " + set);
  run_move(std::move(commands), uids);
}

void MailFolder::run_move(std::deque<std::string> commands,
                          const std::vector<std::uint32_t>& uids) {
  if (commands.empty()) {
    for (const std::uint32_t uid : uids) stored_.erase(uid);
    return end();
  }
  const std::string command = commands.front();
  commands.pop_front();
  send(folder_path(), command, [this, commands, uids](const HttpResult& answer) {
    if (answer.status == 200) return run_move(commands, uids);
    end(with_reason("the server refuses to move messages to the folder " +
                        imap_quoted(std::exchange(done_folder_, "")),
                    answer));
  });
}

void MailFolder::end(const std::string& error) {
  if (!error.empty()) pass_.error = error;
  pass_.has_more &= pass_.error.empty();
  std::exchange(on_end_, nullptr)(std::exchange(pass_, {}));
}

void MailFolder::end_refused(const std::string& error) {
  pass_.refusals = ++refusals_;
  end(error);
}

// A folder that exists under the given name gets no prefix. It may be a shared one.
void MailFolder::locate(const std::string& name,
                        const std::function<void(const std::string&)>& on_name) {
  if (equal_ignoring_case(name, "INBOX") || lacks_capability(capabilities_, "NAMESPACE"))
    return on_name(name);
  send("", "NAMESPACE", [this, name, on_name](const HttpResult& answer) {
    const std::string prefix = personal_prefix(answer.body);
    if (to_lower(name).starts_with(to_lower(prefix))) return on_name(name);
    send("", "LIST \"\" " + imap_quoted(name), [name, prefix, on_name](const HttpResult& listed) {
      on_name(lists_folder(listed.body) ? name : prefix + name);
    });
  });
}

void MailFolder::send(const std::string& path, std::string command, const OnHttpResult& on_answer) {
  const bool is_fetch = command.empty();  // A server may hang up on a message that it cannot read.
  context_.request(
      {.url = settings_.url + '/' + path,
       .body = std::move(command),
       .timeout = std::chrono::seconds(30),
       .response_bytes_max = kMailReadBytesMax,
       .mailbox = login_of(settings_, access_token_)},
      [this, is_fetch, on_answer](const HttpResult& answer) {
        if (answer.status == 401) {
          access_token_.clear();
          return end_refused(with_reason(answer.error, answer));
        }
        if (answer.status != 0 || is_fetch) return on_answer(answer);
        end(with_reason(answer.error.empty() ? "there was no answer" : answer.error, answer));
      });
}

std::string MailFolder::folder_path() const {
  std::string path;
  for (const char c : folder_) path += c == ' ' ? "%20" : std::string(1, c);
  return path + ";UIDVALIDITY=" + std::to_string(selected_.validity);
}

}  // namespace slack::alerts
