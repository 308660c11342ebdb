"${JAVA:-java}" -XX:TieredStopAtLevel=1 -cp '../lib/*' Changes.java
