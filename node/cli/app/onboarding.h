// Sends a users.json and its converted pictures to a peer.
#pragma once

#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "node/cli/app/local_pictures.h"
#include "node/cli/app/persona_client.h"

namespace node::cli {

// Call the steps in order. Each adds its results to the report.
class Onboarding {
 public:
  // A batch is one commit, which delays the peer's other requests. A user is never split.
  static constexpr std::size_t kBatchUsersMax = 100;
  static constexpr std::size_t kBatchBytesMax = 64 << 10;

  // `client` and `report` must outlive this object.
  Onboarding(PersonaClient& client, slack::persona::UsersFile file, LocalPictures local,
             OnboardReport& report)
      : client_(client), file_(std::move(file)), local_(std::move(local)), report_(report) {}

  // Has the peer validate every batch. Changes nothing.
  [[nodiscard]] crdt::Result<void> check();

  // Uploads the missing pictures, then writes the pairs. After an error, some may be written.
  [[nodiscard]] crdt::Result<void> apply();

  // Waits while the cluster fetches URLs and copies shared pictures. If none finishes for
  // `timeout`, the rest count as failures. Zero patience checks once, without a timeout failure.
  [[nodiscard]] crdt::Result<void> await_pictures(std::chrono::seconds timeout);

 private:
  struct PictureStates {
    std::vector<PictureFailure> failed;
    std::vector<PairRef> fetching;
  };

  void set_picture(const LocalPicture& picture, const std::string& stored_name);
  [[nodiscard]] crdt::Result<void> upload_pictures();
  [[nodiscard]] crdt::Result<void> post_batches(const slack::persona::UsersFile& file,
                                                bool dry_run);
  [[nodiscard]] crdt::Result<PictureStates> read_picture_states();

  PersonaClient& client_;
  slack::persona::UsersFile file_;
  LocalPictures local_;
  OnboardReport& report_;
  std::set<std::string> stored_;  // Names of the pictures that the workspace already has.
};

}  // namespace node::cli
