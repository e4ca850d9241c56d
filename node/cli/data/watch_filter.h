// Drops the messages of a watch that tell a client nothing new.
//
// After a failover, the new peer resends every key, and it may be behind the previous one.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <string>

namespace node::cli {

class WatchFilter {
 public:
  // A Last-Event-ID that no store has issued. A watch that starts with it also learns of past
  // deletions, so a peer that is behind cannot bring those keys back.
  static constexpr const char* kFirstId = "0-0-0";

  // Takes the data of a `set` or `delete` message. Returns false for a repeat, an older state of
  // the key, or the deletion of a key that the client does not have.
  [[nodiscard]] bool admit(const nlohmann::json& data);

 private:
  struct Key {
    nlohmann::json version_vector;
    bool exists = false;
  };

  std::map<std::string, Key> keys_;
};

}  // namespace node::cli
