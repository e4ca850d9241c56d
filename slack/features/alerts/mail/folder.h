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

#include "slack/domain/oncall/provider_settings.h"
#include "slack/runtime/feature/context.h"

namespace slack::alerts {

// These read a server's untagged responses.
[[nodiscard]] std::optional<std::uint32_t> status_item(std::string_view response,
                                                       std::string_view name);
[[nodiscard]] std::optional<std::vector<std::uint32_t>> search_results(std::string_view response);

// Must outlive a pass.
class MailFolder {
 public:
  // Stores a message's alerts. After an error, the message stays in the folder.
  using Store = std::function<crdt::Result<void>(std::string_view message)>;
  using OnEnd = std::function<void(const std::string& error, bool has_more)>;

  MailFolder(FeatureContext& context, oncall::ProviderSettings settings, Store store, OnEnd on_end);

  [[nodiscard]] const oncall::ProviderSettings& settings() const { return settings_; }
  [[nodiscard]] bool is_reading() const { return is_reading_; }
  // Starts a pass over the messages that have arrived since that day. REQUIRES !is_reading().
  void read(crdt::WallTime since);

 private:
  struct Stored {
    std::uint64_t row = 0;
    crdt::Instant at;
  };

  // The steps of a pass, in order.
  void take_token(const HttpResult& response);
  void ask_status();
  void search(std::uint64_t first);
  void fetch();
  void move(bool may_create);
  void end(const std::string& error);

  // `path` follows the server in the URL. Ends the pass unless the server has answered the command.
  void send(const std::string& path, std::string command, const OnHttpResult& on_answer);
  [[nodiscard]] std::string folder_path() const;

  FeatureContext& context_;
  oncall::ProviderSettings settings_;
  Store store_;
  OnEnd on_end_;
  std::string access_token_;
  crdt::Instant token_expires_;
  std::uint32_t validity_ = 0;
  std::map<std::uint32_t, Stored> stored_;  // By UID. They have not been moved yet.

  bool is_reading_ = false;
  crdt::WallTime since_;
  std::uint32_t count_ = 0;  // Of the folder's messages.
  std::deque<std::uint32_t> unread_;
  bool has_more_ = false;
  std::string error_;  // About one message. The pass goes on.
};

}  // namespace slack::alerts
