// Reads the messages of an IMAP folder, and moves away those that have been stored.
//
// The folder is the queue: whatever is still in it gets read, by this peer or another. A fetch
// marks a message as seen, so flags are not used.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "slack/domain/oncall/contacts/provider_settings.h"
#include "slack/features/alerts/mail/responses.h"
#include "slack/runtime/feature/context.h"

namespace slack::alerts {

struct MailPass {
  std::string error{};
  bool has_more = false;
  // How many times in a row the server has refused what has ended this pass.
  int refusals = 0;
};

// Must outlive a pass.
class MailFolder {
 public:
  // Stores a message's alerts. After an error, the message stays in the folder.
  using Store = std::function<crdt::Result<void>(std::string_view message)>;
  using OnEnd = std::function<void(const MailPass&)>;

  MailFolder(FeatureContext& context, oncall::ProviderSettings settings, Store store);

  [[nodiscard]] const oncall::ProviderSettings& settings() const { return settings_; }
  [[nodiscard]] bool is_reading() const { return on_end_ != nullptr; }
  // Starts a pass over the messages that have arrived since that day. REQUIRES !is_reading().
  void read(crdt::WallTime since, OnEnd on_end);
  // Starts a pass that tries the login and both folders, and reads nothing. REQUIRES the same.
  void test(OnEnd on_end);

 private:
  struct Stored {
    std::uint64_t row = 0;
    crdt::Instant at;
  };

  // The steps of a pass, in order.
  void start(std::optional<crdt::WallTime> since, OnEnd on_end);
  void take_token(const HttpResult& response);
  void find_folder();
  void select();
  void search(std::uint64_t first);
  void fetch();
  void take_message(std::uint32_t uid, const HttpResult& answer);
  void prepare_done_folder();
  void move();
  void run_move(std::deque<std::string> commands, const std::vector<std::uint32_t>& uids);
  void end(const std::string& error = "");
  void end_refused(const std::string& error);

  // Finds the server's name for a folder, which need not exist.
  void locate(const std::string& name, const std::function<void(const std::string&)>& on_name);
  // `path` follows the server in the URL. A refused login or an unanswered command ends the pass.
  void send(const std::string& path, std::string command, const OnHttpResult& on_answer);
  [[nodiscard]] std::string folder_path() const;

  FeatureContext& context_;
  oncall::ProviderSettings settings_;
  Store store_;
  std::string access_token_;
  crdt::Instant token_expires_;
  std::string capabilities_;
  // The server's names for the two folders. Each is empty until it has been found.
  std::string folder_;
  std::string done_folder_;
  SelectedFolder selected_;
  std::map<std::uint32_t, Stored> stored_;       // By UID. They have not been moved yet.
  std::map<std::uint32_t, int> failed_fetches_;  // By UID.
  int refusals_ = 0;                             // Since the last search that has succeeded.

  OnEnd on_end_;
  std::optional<crdt::WallTime> since_;  // Unset in a test.
  std::deque<std::uint32_t> unread_;
  MailPass pass_;
};

}  // namespace slack::alerts
