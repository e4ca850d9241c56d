#include "tests/node/replica/services/fake_imap.h"

#include <sstream>
#include <utility>

namespace tests::paging {

int FakeImap::deliver(const std::string& message, const std::string& folder) {
  folders[folder][++last_uid_] = message;
  return last_uid_;
}

slack::HttpResult FakeImap::serve(const Request& request) {
  if (!sessions_.contains(request.peer)) ++logins;
  const bool is_known = request.call.mailbox.value().secret == password;
  if (const auto answer = is_known ? run(sessions_[request.peer], request.call) : std::nullopt)
    return {.status = 200, .body = *answer};
  sessions_.erase(request.peer);
  if (is_known) return {.status = 404, .body = refusal};
  return {.status = 401, .error = std::string(slack::kMailLoginRefused), .body = login_refusal};
}

std::optional<std::string> FakeImap::select(Session& session, const std::string& folder) {
  if (!folders.contains(folder)) return std::nullopt;
  session.selected = folder;
  session.known = folders[folder];
  return "* FLAGS (\\Deleted \\Seen)\r\n* " + std::to_string(session.known.size()) +
         " EXISTS\r\n* 0 RECENT\r\n* OK [UIDVALIDITY 7] UIDs valid\r\n";
}

std::optional<std::string> FakeImap::run(Session& session, const slack::HttpCall& call) {
  const std::string in_url = first_match(call.url, "//[^/]+/([^;]*)");
  if (!in_url.empty() && std::exchange(session.url_folder, in_url) != in_url &&
      !select(session, in_url))
    return std::nullopt;
  if (call.body.empty()) {
    const int uid = std::stoi(first_match(call.url, R"(;UID=(\d+))"));
    if (failing_fetches[uid]-- > 0 || !session.known.contains(uid)) return std::nullopt;
    return session.known[uid];
  }
  const std::string verb = call.body.substr(0, call.body.find(' '));
  const std::string name = first_match(call.body, R"re("([^"]*)"[^"]*$|$)re");
  if (verb == "CAPABILITY")
    return std::string("* CAPABILITY IMAP4rev1 NAMESPACE UIDPLUS") +
           (has_move ? " MOVE\r\n" : "\r\n");
  if (verb == "NAMESPACE") return "* NAMESPACE ((\"" + prefix + "\" \".\")) NIL NIL\r\n";
  if (verb == "LIST") return folders.contains(name) ? "* LIST () \".\" " + name + "\r\n" : "";
  if (verb == "SELECT") return select(session, name);
  if (verb == "NOOP") return select(session, session.selected).value_or("");
  if (verb == "STATUS" && folders.contains(name)) {
    const Messages& messages = name == session.selected ? session.known : folders[name];
    return "* STATUS " + name + " (UIDVALIDITY 7 MESSAGES " + std::to_string(messages.size()) +
           ")\r\n";
  }
  if (verb == "CREATE" && may_create && name.starts_with(prefix) &&
      folders.try_emplace(name).second)
    return "";
  if (verb == "UID" && !session.selected.empty())
    return run_on_messages(session, call.body.substr(4), name);
  return std::nullopt;
}

std::optional<std::string> FakeImap::run_on_messages(Session& session, const std::string& command,
                                                     const std::string& target) {
  const std::string verb = command.substr(0, command.find(' '));
  if (verb == "SEARCH") {
    std::string found = "* SEARCH";
    for (const auto& [uid, message] : session.known) found += ' ' + std::to_string(uid);
    return found + "\r\n";
  }
  const bool copies = verb == "COPY" || (verb == "MOVE" && has_move);
  if (copies ? !folders.contains(target) : verb != "STORE" && verb != "EXPUNGE")
    return std::nullopt;
  Messages& messages = folders[session.selected];
  std::istringstream uids(first_match(command, R"( ([\d,]+))"));
  for (int uid = 0; uids >> uid; uids.ignore()) {
    if (copies && messages.contains(uid)) deliver(messages[uid], target);
    if (verb == "STORE" && command.ends_with("(\\Deleted)")) session.deleted.insert(uid);
    if (verb == "MOVE" || (verb == "EXPUNGE" && session.deleted.contains(uid))) {
      messages.erase(uid);
      session.known.erase(uid);
    }
  }
  return "";
}

MailShop::MailShop(FakeImap initial, const json& settings) : server(std::move(initial)) {
  imap = [this](const Request& request) -> slack::HttpResult {
    if (cut_off.contains(request.peer)) return {.status = 401, .error = "the login was refused"};
    reader = request.peer;
    if (request.call.body.empty() && std::exchange(crashes_reader, false)) cluster.crash(reader);
    return server.serve(request);
  };
  json all{{"url", "imaps://mail.test"},
           {"user", "Monitoring@example.com"},
           {"password", "hunter2"},
           {"senders", "anyone"},
           {"every", "1s"},
           {"service", "shop"}};
  all.update(settings);
  write("PATCH", "/providers/mailbox", all);
  wait(2s);
}

}  // namespace tests::paging
