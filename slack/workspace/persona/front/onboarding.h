// Applies users.json files. Each file is checked completely before any of it is stored, and both
// passes run in slices, so that a large file delays no other request.
#pragma once

#include <list>
#include <set>
#include <string>
#include <vector>

#include "slack/runtime/feature/route.h"
#include "slack/runtime/feature/worker.h"
#include "slack/workspace/persona/model/emoji_catalog.h"
#include "slack/workspace/persona/model/store.h"

namespace slack::persona {

struct OnboardRequest {
  UsersFile file;  // With `team` set.
  PictureOrigin origin = PictureOrigin::kUser;
  bool dry_run = false;
  Respond respond;
  Audit audit;
};

class Onboarding final : public work::Ticker {
 public:
  Onboarding(FeatureContext& context, PersonaStore& store, EmojiCatalog& emoji)
      : context_(context), store_(store), emoji_(emoji) {}

  void submit(OnboardRequest request);
  // Sends `response`. If it reports success, it first gets "warnings" about the pairs' `emoji`.
  void respond_with_warnings(const std::string& team, std::set<std::string> emoji,
                             const RouteResponse& response, const Respond& respond);
  // Does one slice of work.
  [[nodiscard]] std::optional<crdt::Instant> tick() override;

 private:
  struct Job {
    OnboardRequest request;
    std::string id;
    bool checked = false;
    std::string last_user{};  // Of the current pass.
    std::size_t pairs = 0;
    std::size_t changed = 0;
    std::vector<std::string> pending{};
    bool enrolls = false;  // Whether the file adds a user.
    bool audited = false;

    // Returns the number of pairs that changed.
    std::size_t apply(const UserEntry& entry, User& user) const;
    [[nodiscard]] AuditEvent audit_event() const;
  };

  // Each returns a response if the job has ended.
  [[nodiscard]] std::optional<RouteResponse> step(Job& job);
  [[nodiscard]] std::optional<RouteResponse> check(Job& job, const Account& account,
                                                   const UserEntry& entry);

  FeatureContext& context_;
  PersonaStore& store_;
  EmojiCatalog& emoji_;
  std::list<Job> jobs_;
};

}  // namespace slack::persona
