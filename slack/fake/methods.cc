#include "slack/fake/methods.h"

namespace slack::fake {

const MethodInfo* find_method(std::string_view name) {
  constexpr int kTier2 = 20;
  constexpr int kTier3 = 50;
  constexpr int kTier4 = 100;
  static constexpr MethodInfo kKnown[] = {
      {"api.test", kTier4},
      {"auth.revoke", kTier3},
      {"auth.test", kTier4},
      {"blocks.validate", kTier3},  // Slack does not state its limit.
      {"chat.delete", kTier3, "chat:write"},
      {"chat.postEphemeral", kTier4, "chat:write"},
      {"chat.postMessage", 60, "chat:write"},  // Per channel.
      {"chat.update", kTier3, "chat:write"},
      {"conversations.archive", kTier2, "channels:manage"},
      {"conversations.create", kTier2, "channels:manage"},
      {"conversations.history", kTier3, "channels:history", false},
      {"conversations.info", kTier3, "channels:read", false},
      {"conversations.invite", kTier3, "channels:manage"},
      {"conversations.join", kTier3, "channels:join"},
      {"conversations.members", kTier4, "channels:read", false},
      {"conversations.open", kTier3, "im:write"},
      {"conversations.replies", kTier3, "channels:history", false},
      {"conversations.setTopic", kTier2, "channels:manage"},
      {"emoji.list", kTier2, "emoji:read", false},
      {"files.completeUploadExternal", kTier4, "files:write"},
      {"files.getUploadURLExternal", kTier4, "files:write"},
      {"oauth.v2.access", kTier4, "", false},
      {"pins.add", kTier2, "pins:write"},
      {"pins.remove", kTier2, "pins:write"},
      {"reactions.add", kTier3, "reactions:write"},
      {"reactions.get", kTier3, "reactions:read", false},
      {"reactions.remove", kTier2, "reactions:write"},
      {"usergroups.list", kTier2, "usergroups:read"},
      {"usergroups.users.update", kTier2, "usergroups:write"},
      {"users.conversations", kTier2, "channels:read", false},
      {"users.deletePhoto", kTier2, "users.profile:write", false},
      {"users.info", kTier4, "users:read", false},
      {"users.list", kTier2, "users:read", false},
      {"users.profile.get", kTier4, "users.profile:read", false},
      {"users.profile.set", kTier3, "users.profile:write"},
      {"users.setPhoto", kTier2, "users.profile:write", false},
      {"views.open", kTier4},
      {"views.publish", kTier4},
      {"views.push", kTier4},
      {"views.update", kTier4},
  };
  for (const MethodInfo& method : kKnown) {
    if (method.name == name) return &method;
  }
  return nullptr;
}

}  // namespace slack::fake
