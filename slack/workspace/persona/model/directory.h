// An index in memory of the onboarded users and their queued requests.
//
// Each user's document holds that user's request, so the queues are durable and replicated, and a
// newer request replaces an older one. This index only counts and orders them.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "slack/workspace/feature/account.h"
#include "slack/workspace/persona/model/user.h"

namespace slack::persona {

class Directory {
 public:
  struct Totals {
    std::size_t users = 0;
    std::size_t json_bytes = 0;
    std::size_t requests = 0;
    std::size_t dead_letters = 0;

    bool operator==(const Totals&) const = default;
  };

  void set(const Account& account, const User& user);

  [[nodiscard]] Totals totals() const;
  [[nodiscard]] std::vector<Account> accounts_of(std::string_view user) const;
  [[nodiscard]] std::size_t size(const std::string& installation, Queue queue) const;
  // Returns up to `count` of the oldest dead letters of each installation whose request queue is
  // empty.
  [[nodiscard]] std::vector<Account> refill_candidates(std::size_t count) const;

 private:
  struct Entry {
    QueuedRequest request;
    std::size_t json_bytes = 0;
  };

  std::map<Account, Entry> users_;
  std::size_t json_bytes_ = 0;
  // By installation and queue: the users in order of arrival.
  std::map<std::pair<std::string, Queue>, std::set<std::pair<crdt::WallTime, std::string>>> queues_;
};

}  // namespace slack::persona
