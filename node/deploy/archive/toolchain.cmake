# A cross build for MUSTER_MACHINE, aarch64 or x86_64, against the CMAKE_SYSROOT from sysroot.sh.
# Debian has no cross compiler of GCC 16, so clang compiles, with the libraries in MUSTER_GCC.
list(APPEND CMAKE_TRY_COMPILE_PLATFORM_VARIABLES MUSTER_MACHINE MUSTER_GCC)
set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR ${MUSTER_MACHINE})
set(triplet ${MUSTER_MACHINE}-linux-gnu)
set(CMAKE_C_COMPILER clang-22 --target=${triplet} --gcc-install-dir=${MUSTER_GCC})
set(CMAKE_CXX_COMPILER clang++-22 --target=${triplet} --gcc-install-dir=${MUSTER_GCC})

set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)
set(ENV{PKG_CONFIG_SYSROOT_DIR} ${CMAKE_SYSROOT})
set(ENV{PKG_CONFIG_LIBDIR}
    ${CMAKE_SYSROOT}/usr/lib/${triplet}/pkgconfig:${CMAKE_SYSROOT}/usr/share/pkgconfig)
