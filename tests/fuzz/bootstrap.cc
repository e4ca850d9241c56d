// The bootstrap file of a cluster in containers.
#include "node/cli/bootstrap/cluster_keys.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(bootstrap) {
  const auto keys = node::cli::parse_cluster_keys(bytes);
  if (!keys) return;
  const std::string text = node::cli::cluster_keys_text(*keys);
  const auto again = node::cli::parse_cluster_keys(text);
  CHECK(again && node::cli::cluster_keys_text(*again) == text);
}
