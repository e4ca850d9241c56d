// Passes the cluster's settings from the replica to the reloader, and the pending ones
// (node/config/pending_settings.h) to both.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "node/admin/settings/store.h"
#include "node/config/reloader.h"
#include "node/core/intake.h"

namespace node {

class SettingsFeed {
 public:
  // Both must outlive the feed.
  SettingsFeed(ConfigReloader& reloader, Intake& intake) : reloader_(reloader), intake_(intake) {}

  // Reads the settings with which the peer starts.
  void start(crdt::Transaction& txn);
  // Call it after each batch.
  void follow(const std::shared_ptr<const SharedSettings>& shared);
  // Asks the replica to store the pending settings.
  void poll();
  // Returns false if the reply is to another request.
  bool reply(const HttpReply& reply);

 private:
  void publish();

  ConfigReloader& reloader_;
  Intake& intake_;
  std::shared_ptr<const SharedSettings> followed_;
  SettingForms stored_;
  SettingForms pending_;
  SettingForms undeleted_;                       // Stored, although their files remain.
  std::map<ExchangeId, std::string> asked_;      // The section of each open request.
  std::map<std::string, std::string> refusals_;  // By section.
};

}  // namespace node
