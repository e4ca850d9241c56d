#include "slack/workspace/persona/model/directory.h"

#include <nlohmann/json.hpp>

#include "slack/base/json/json_reader.h"

namespace slack::persona {

void Directory::set(const Account& account, const User& user) {
  if (const auto old = users_.extract(account)) {
    const QueuedRequest& request = old.mapped().request;
    json_bytes_ -= old.mapped().json_bytes;
    const std::pair queue{account.installation, request.queue};
    queues_[queue].erase({request.since, account.user});
    if (queues_[queue].empty()) queues_.erase(queue);
  }
  if (user.mode == Mode::kAbsent) return;
  // The user's member of "users": one comma instead of two braces.
  const std::size_t bytes = json_text({{account.user, user_json(user.exported(false))}}).size() - 1;
  users_[account] = {user.request, bytes};
  json_bytes_ += bytes;
  if (user.request.queue == Queue::kNone) return;
  queues_[{account.installation, user.request.queue}].emplace(user.request.since, account.user);
}

Directory::Totals Directory::totals() const {
  Totals totals{users_.size(), json_bytes_};
  for (const auto& [queue, users] : queues_) {
    (queue.second == Queue::kRequest ? totals.requests : totals.dead_letters) += users.size();
  }
  return totals;
}

std::size_t Directory::size(const std::string& installation, Queue queue) const {
  const auto found = queues_.find({installation, queue});
  return found == queues_.end() ? 0 : found->second.size();
}

std::vector<Account> Directory::refill_candidates(std::size_t count) const {
  std::vector<Account> accounts;
  for (const auto& [queue, users] : queues_) {
    if (queue.second != Queue::kDeadLetter || size(queue.first, Queue::kRequest) > 0) continue;
    const std::size_t end = accounts.size() + count;
    for (auto user = users.begin(); user != users.end() && accounts.size() < end; ++user) {
      accounts.push_back({queue.first, user->second});
    }
  }
  return accounts;
}

std::vector<Account> Directory::accounts_of(std::string_view user) const {
  std::vector<Account> found;
  for (const auto& [account, entry] : users_) {
    if (account.user == user) found.push_back(account);
  }
  return found;
}

}  // namespace slack::persona
